"""The page on which an officer has a document's scanned pages read again.

Start with ``read_again.py``.
"""
