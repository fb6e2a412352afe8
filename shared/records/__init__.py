"""Rows that several services keep in the same way, each in its own database.

Start with ``newest.py``.
"""
