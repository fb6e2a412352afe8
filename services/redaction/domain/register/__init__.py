"""The case identity register: who a review is about, and every value that would name them.

Start with ``entries.py``.
"""
