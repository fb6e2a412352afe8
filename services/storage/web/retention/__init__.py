"""The pages and API of retention, legal holds and destroying a case. Start with ``desk.py``."""
