"""Who has access to a case's copies and until when, and encrypting a release to its recipient.

Start with ``pages.py``.
"""
