"""Asking agencies for records: links, the form to fill in, their dates, and nil returns.

Start with ``asking.py``.
"""
