"""Joining, splitting and renaming the labels of people whom nobody registered.

Start with ``relabelling.py``.
"""
