"""A file's reading: its text, blocks, pages and formatting, and the notes that readers add.

Start with ``model.py``.
"""
