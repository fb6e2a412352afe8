"""The verifier's own text recognition (OCR), with tesseract or the PP-OCR models.

Start with ``ocr.py``.
"""
