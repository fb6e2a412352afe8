"""The page edition: a copy that keeps the look of a PDF's, a scan's or a picture's pages.

Each page is either ``typed`` or ``painted``. Start with ``page_edition.py``.
"""
