"""Finding a case's names in its other files, and which person each name means.

Start with ``identifying.py``.
"""
