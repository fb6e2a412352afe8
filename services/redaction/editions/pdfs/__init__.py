"""Writes the bytes of a PDF: its objects, tags, page pictures and invisible text.

Start with ``writer.py``.
"""
