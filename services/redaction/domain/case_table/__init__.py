"""The table of a case, in which a person, place or value is decided once for every document.

Start with ``rows.py``.
"""
