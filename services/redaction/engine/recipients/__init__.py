"""What a subject access requester reads beyond a relative, and what must be asked first.

Start with ``subject_access.py``.
"""
