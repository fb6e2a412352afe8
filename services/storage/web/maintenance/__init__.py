"""The administrator's pages and API of key rotation, resealing and scrubbing.

Start with ``key_pages.py``.
"""
