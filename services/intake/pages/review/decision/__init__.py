"""The pages on which the decision is written, read a second time, and signed.

Start with ``page.py``.
"""
