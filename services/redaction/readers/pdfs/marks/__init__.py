"""What a typed PDF page draws besides words: strikes, underlines, ticks, fills and bar codes.

Start with ``page_marks.py``.
"""
