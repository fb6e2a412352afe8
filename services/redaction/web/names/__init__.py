"""The page that asks who a doubtful name is, and the API for labels. Start with ``who.py``."""
