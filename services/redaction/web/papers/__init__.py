"""The pages on which the partnership's own papers are listed, checked and reworded.

Start with ``check.py``.
"""
