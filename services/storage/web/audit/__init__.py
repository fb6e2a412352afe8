"""The pages and API of the log and of who opened a document, and the log's public files.

Start with ``log_pages.py``.
"""
