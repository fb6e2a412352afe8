"""The verifier's own parser of PDFs, and the rules for what a PDF edition may contain.

Start with ``document.py``; the rules are in ``structure.py``.
"""
