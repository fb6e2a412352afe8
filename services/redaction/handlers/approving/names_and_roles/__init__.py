"""Which names a reviewer may know, and which roles each audience reads in its key.

Start with ``name_lists.py``.
"""
