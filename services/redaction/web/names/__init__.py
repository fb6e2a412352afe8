"""The page that asks who a doubtful name is, and the API for unregistered people and labels.

Start with ``who.py``.
"""
