"""Which repeated pages count as checked, by today's decisions on both documents.

Start with ``checked_pages.py``.
"""
