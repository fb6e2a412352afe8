"""The PP-OCR models of RapidOCR on onnxruntime: grey pixels in, lines of words out.

Only ``files`` and ``program`` can be imported without numpy.
"""
