"""The PP-OCR models of RapidOCR on onnxruntime: grey pixels in, lines of words out.

Start with ``page.py``.

Only ``files`` and ``program`` can be imported without numpy.
"""
