"""The words that an officer types in place of an author's in the partnership's own papers.

Start with ``rewording.py``.
"""
