"""Comparing approved copies with today's rules, and saying which a change has closed.

Start with ``live.py``.
"""
