"""Finds quasi-identifiers: events and kinship that point to somebody without naming them.

Start with ``events.py``.
"""
