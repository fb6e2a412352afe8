"""What officers and second readers do in the table of a case, and in its last list of words.

Start with ``changes.py``.
"""
