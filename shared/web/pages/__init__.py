"""What every page is made of: the layout and navigation, a case's tabs, forms and paging.

Start with ``layout.py``.
"""
