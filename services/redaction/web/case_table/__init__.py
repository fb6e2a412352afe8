"""The pages and API of a case's table, and of its last list of words. Start with ``page.py``."""
