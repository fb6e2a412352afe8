"""Making Lockgate's own PDFs: the fonts, the typesetter, and joining what it has set.

Start with ``typesetting.py``.
"""
