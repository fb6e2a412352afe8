"""The page Publication, and the published reviews that anybody can read.

Start with ``publishing.py``.
"""
