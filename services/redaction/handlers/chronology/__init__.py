"""A case's chronology: found in files, made for each audience, read and marked.

Start with ``files.py``.
"""
