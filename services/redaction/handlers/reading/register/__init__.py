"""Saving a case's register, and what a change must keep: report names, relatives and Day 0.

Start with ``registers.py``.
"""
