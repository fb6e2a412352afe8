"""The pages and API of the integrated chronology, and of agencies' chronology files.

Start with ``page.py``.
"""
