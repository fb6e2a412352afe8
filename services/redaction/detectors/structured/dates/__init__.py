"""Finds dates and ages, and says which of them give away a date of birth.

Start with ``detector.py``.
"""
