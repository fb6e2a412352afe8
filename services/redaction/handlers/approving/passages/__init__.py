"""Choosing the passages of a record that a relative may read, and confirming that choice.

Start with ``choosing.py``.
"""
