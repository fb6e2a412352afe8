"""Running the detectors and the verifier over a document's files, and proposing marks.

Start with ``proposing.py``.
"""
