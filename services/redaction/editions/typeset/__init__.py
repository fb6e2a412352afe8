"""The text edition: a record's content typeset afresh, with its tables and figures.

Start with ``text_edition.py``.
"""
