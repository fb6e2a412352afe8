"""Dates, ages and dates of birth, and what a copy writes in their place.

Start with ``date_labels.py``.
"""
