"""Rules that several services share, on the standard library only.

The files here include ids, errors, the working-day calendar, and who reads typed text. Start with
``errors.py``.
"""
