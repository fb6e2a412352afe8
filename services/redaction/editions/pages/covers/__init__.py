"""Hides ink where it stands: values on scans, regions, stamps, and what shows through a sheet.

A scanned line is also closed up around its labels here. Start with ``in_place.py``.
"""
