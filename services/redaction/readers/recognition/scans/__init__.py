"""Reads a scanned page: sets it level, takes off bars and rings, and finds its tables and ticks.

Start with ``page.py``.
"""
