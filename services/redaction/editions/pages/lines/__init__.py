"""What each line of a page says once it has labels, and where its words and labels may stand.

Typed and painted pages both ask. Start with ``segments.py``.
"""
