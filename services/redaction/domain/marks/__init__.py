"""The marks and boxes in a document, how they look, and the rules of deciding on them.

Start with ``decisions.py``.
"""
