"""Which documents are the partnership's own, who wrote them, and the agencies they may name.

Start with ``own_papers.py``.
"""
