"""What a page shows besides its words, such as a highlight: found in pixels, and put into words.

Start with ``mark.py``.
"""
