"""Holding the marks and typed wordings of the partnership's own papers to today's case.

Start with ``marks.py``.
"""
