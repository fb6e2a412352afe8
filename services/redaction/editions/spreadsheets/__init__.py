"""The table edition: a fresh XLSX or CSV of values. Start with ``table_edition.py``."""
