"""Readers of plain text, CSV and HTML. Start with ``plain.py``."""
