"""A page's picture while it is edited: its pixels, its ink, and pictures of labels to put on it.

Start with ``canvas.py``.
"""
