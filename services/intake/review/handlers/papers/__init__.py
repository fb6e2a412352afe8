"""What the partnership writes itself: shared drafts, and how a paper enters as a document.

Start with ``own_documents.py``.
"""
