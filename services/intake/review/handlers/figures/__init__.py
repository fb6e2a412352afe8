"""The dashboard, yearly figures, a case's timeline and whole record, and the deadline calendar.

Start with ``counting.py``.
"""
