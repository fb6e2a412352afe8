"""Finds unregistered people's names and initials by their shape and the words beside them.

Start with ``persons.py``.
"""
