"""Checking typed text that leaves word for word: answers, signed decisions and titles.

Start with ``text_checker.py``.
"""
