"""The trial installation of ``lockgate run``: its own pages, example cases, and trying a file.

Start with ``installation.py``.
"""
