"""Opening a case's register, and how far the case has been searched for its newest one.

Start with ``stored_register.py``.
"""
