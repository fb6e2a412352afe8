"""Searching every file for the case's names and taken words, and telling namesakes apart.

Start with ``search.py``.
"""
