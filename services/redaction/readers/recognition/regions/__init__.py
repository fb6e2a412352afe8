"""Finds what no machine can read on a page, such as handwriting, a signature or a bar code.

Such a region is offered to a person. Start with ``unread_regions.py``.
"""
