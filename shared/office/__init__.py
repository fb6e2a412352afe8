"""What the text of an office file says: the rules for agencies' files and for drafts alike.

Start with ``formatting.py``.
"""
