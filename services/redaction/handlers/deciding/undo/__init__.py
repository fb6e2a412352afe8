"""Undoing a change: how far it has reached, taking it back, and what its person is told.

Start with ``undoing.py``.
"""
