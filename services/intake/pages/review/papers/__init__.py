"""The form in which a section or a letter is written, and the words that its author must change.

Start with ``drafts.py``.
"""
