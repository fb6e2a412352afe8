"""Ties the second reader's questions and confirmations to the words that they are about.

Start with ``passage_keys.py``.
"""
