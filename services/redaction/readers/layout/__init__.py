"""Paragraphs, tables and reading order from the positions of words on a PDF's page or a scan.

Start with ``page_words.py``.
"""
