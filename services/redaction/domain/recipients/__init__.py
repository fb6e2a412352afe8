"""Who gets each document, what each kind of recipient may read, and whose names they know.

Start with ``policy.py``.
"""
