"""Whether a word is a name where it stands, and how likely; also the names that everybody knows.

Start with ``context.py``.
"""
