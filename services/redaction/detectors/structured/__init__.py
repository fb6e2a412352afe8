"""Finds identifiers with a shape, and dates, also where OCR misread them."""
