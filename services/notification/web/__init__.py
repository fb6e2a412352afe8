"""The notification service's pages and API: correspondence, packs and dead letters.

Start with ``pages.py``.
"""
