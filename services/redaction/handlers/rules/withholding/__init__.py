"""Storing a case's withheld passages, and finding their copies and retellings in other files.

Start with ``secret_origins.py``.
"""
