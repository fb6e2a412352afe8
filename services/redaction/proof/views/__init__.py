"""Turns a file of any format into views: every text that somebody could get out of it.

Start with ``looking.py``.
"""
