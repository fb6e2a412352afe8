"""The page "Redaction and sharing" and its API: documents, recipients and progress.

Start with ``page.py``.
"""
