"""A recipient's releases: their list, downloads, contents, search, notes and marked passages.

Start with ``reading.py``.
"""
