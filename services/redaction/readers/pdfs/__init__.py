"""The reader and renderer of PDFs, with their annotations, form answers and attached files.

Start with ``pdf.py``.
"""
