"""Opening a national review, its links to cases, and the Panel's pool of reviewers.

Start with ``opening.py``.
"""
