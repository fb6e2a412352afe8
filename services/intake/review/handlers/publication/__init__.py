"""Publishing a review, what the public can then read, and taking it down.

Start with ``publishing.py``.
"""
