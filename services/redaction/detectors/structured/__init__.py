"""Finds identifiers with a shape, and dates, also where OCR misread them.

Start with ``identifiers/detector.py`` or ``dates/detector.py``.
"""
