"""Proves that each page of a page edition is its source's, changed as claimed and no further.

Start with ``page_proof.py``.
"""
