"""Readers of Word, Excel and PowerPoint files, and conversion of older formats.

Start with ``word/document.py``; all three share ``drawings.py`` and ``charts.py``.
"""
