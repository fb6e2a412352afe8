"""The Panel's pages of national reviews, and its pool of reviewers. Start with ``reviews.py``."""
