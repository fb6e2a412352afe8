"""Pages that stay real type: words set over the ground, which is the page without its words.

Start with ``page_setter.py``.
"""
