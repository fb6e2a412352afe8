"""Reading a release in the browser: contents, search, private notes and marked passages.

Start with ``reading.py``.
"""
