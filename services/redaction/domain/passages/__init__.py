"""Cutting an agency's record into passages, and which of them are chosen for a relative.

Start with ``selections.py``.
"""
