"""The partnership's own papers, typeset as publications. Start with ``paper_edition.py``."""
