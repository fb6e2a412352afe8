"""Text recognition (OCR), and the preparation of scans for it. Start with ``ocr.py``."""
