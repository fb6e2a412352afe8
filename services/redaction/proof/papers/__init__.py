"""Checks that a paper's copy has the paragraphs that it must have, and nothing else.

Start with ``paper_text.py``.
"""
