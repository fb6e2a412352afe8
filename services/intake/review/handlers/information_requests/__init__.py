"""Subject access and freedom of information requests, and the letters that answer them.

Start with ``on_record.py``.
"""
