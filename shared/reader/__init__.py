"""Documents as web pages: text that reflows, a screen at a time, for redaction and storage.

Start with ``released.py``.
"""
