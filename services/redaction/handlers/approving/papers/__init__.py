"""The partnership's own papers: lists for authors, secrets not to retell, and due dates.

Start with ``author_lists.py``.
"""
