"""The partnership's own papers: their authors and covers, and how days and names are reworded.

Start with ``wording.py``.
"""
