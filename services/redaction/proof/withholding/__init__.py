"""Checks that a copy holds no run of words from a withheld passage or from a case's secrets.

Start with ``withheld.py``.
"""
