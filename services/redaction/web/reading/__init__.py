"""The pages on which an officer has a document's scanned pages read again, or holds it.

Start with ``read_again.py``.
"""
