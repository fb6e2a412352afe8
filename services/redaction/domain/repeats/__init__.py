"""Pages and files that stand more than once in a case, and the decisions that carry over.

Start with ``repeated_pages.py``.
"""
