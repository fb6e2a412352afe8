"""Whom a redacted copy is made for, how it differs, and why it is closed or held.

Start with ``audience.py``.
"""
