"""Stamps, watermarks and pen strokes that cross the print of a scanned page.

Start with ``finding.py``.
"""
