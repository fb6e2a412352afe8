"""Extracts the words that a PDF stores, and checks that its pages show the same.

Start with ``extraction.py``.
"""
