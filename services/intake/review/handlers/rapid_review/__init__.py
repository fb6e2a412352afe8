"""Writing the rapid review: its sections, their starting text, and the way to Word and back.

Start with ``writing.py``.
"""
