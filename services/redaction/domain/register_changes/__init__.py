"""Changing a register: typed or imported rows, merging, and whether a change only adds.

Start with ``rows.py``.
"""
