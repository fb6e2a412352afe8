"""Whom and what a record's passages are about, for those who choose them for a relative.

Repeats of what they left out are found here too. Start with ``hints.py``.
"""
