"""Redaction's code that only programs written for earlier releases call.

Nothing of today imports it. Such a program finds it under its old name, through ``shared.moved``.
Start with ``shared/moved_names.py``, which says what was where.
"""
