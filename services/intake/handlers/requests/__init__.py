"""Asking agencies for records: links, the form to fill in, more time, and nil returns.

Start with ``asking.py``.
"""
