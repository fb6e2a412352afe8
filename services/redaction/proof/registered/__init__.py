"""Searches a text for the register's names, numbers and days, however they are written.

Start with ``needles.py``, which says what is looked for.
"""
