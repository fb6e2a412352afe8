"""The pages on which a reader writes to the partnership, and a manager answers.

Start with ``from_readers.py``.
"""
