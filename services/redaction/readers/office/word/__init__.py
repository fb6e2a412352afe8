"""The reader of Word documents. Start with ``document.py``."""
