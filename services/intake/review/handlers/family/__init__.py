"""Letters that tell the family, and how each relative takes part in a review.

Start with ``letters.py``.
"""
