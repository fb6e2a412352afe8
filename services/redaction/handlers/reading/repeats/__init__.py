"""Finding the pages that stand elsewhere in a case, and giving them the same decisions.

Start with ``repeated_pages.py``.
"""
