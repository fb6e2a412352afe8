"""Finds the scanned pages and pictured writing in a PDF, for text recognition to read.

Start with ``scanned_pages.py``.
"""
