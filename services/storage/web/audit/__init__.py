"""The page of who opened a document, and the log's public files. Start with ``seen_pages.py``."""
