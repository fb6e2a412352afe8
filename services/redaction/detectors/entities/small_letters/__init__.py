"""Finds unregistered names that are typed without capitals, as in chats and hurried notes.

Start with ``smallcase.py``.
"""
