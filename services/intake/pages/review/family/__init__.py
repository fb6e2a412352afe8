"""The pages of letters to the family, and of a relative's part in a review.

Start with ``letters.py``.
"""
