"""Checks that a typeset copy has lost no words, and shows only pictures that were proved.

Start with ``wording.py``.
"""
