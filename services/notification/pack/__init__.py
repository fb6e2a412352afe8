"""The files of the Panel's pack: its cover, its one PDF, and what goes with them.

Start with ``pack_files.py``.
"""
