"""The administrator's pages of key rotation, resealing and scrubbing.

Start with ``key_pages.py``.
"""
