"""Withholding a passage, going through its places in the case, and lifting it again.

Start with ``passages.py``.
"""
