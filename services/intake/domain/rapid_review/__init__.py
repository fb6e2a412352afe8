"""The sections of a rapid review, their formatted text, and the sentences they start with.

Start with ``sections.py``.
"""
