"""The pages of a file that was sent: its password, its receipt, and taking it back.

Start with ``document_pages.py``.
"""
