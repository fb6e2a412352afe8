"""Questions to the log: who opened what, and who saw a document or a page.

Start with ``logbook.py``.
"""
