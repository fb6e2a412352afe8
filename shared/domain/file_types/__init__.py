"""What a file really is, told from its bytes, and why one cannot be taken.

Start with ``filetypes.py``.
"""
