"""What a second reader must see and answer before a document goes out.

Start with ``clearance.py``.
"""
