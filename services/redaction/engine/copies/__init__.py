"""Building, signing and proving one recipient's copy, and explaining why one was stopped.

Start with ``pipeline.py``.
"""
