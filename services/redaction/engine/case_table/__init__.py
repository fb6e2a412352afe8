"""Finding the words that were taken out elsewhere in a case, and words that could be names.

Start with ``taken_words.py``.
"""
