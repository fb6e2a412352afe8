"""What agencies are asked for, how they may answer, and the names in a request's letter.

Start with ``asking.py``.
"""
