"""Signing in by password or work account, sessions, and slowing down guesses.

Start with ``sign_in.py``.
"""
