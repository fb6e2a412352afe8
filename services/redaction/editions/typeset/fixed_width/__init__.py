"""Keeps the columns of plain text that was laid out in letters of one width.

Start with ``finding.py``.
"""
