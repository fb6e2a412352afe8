"""Corrected documents: closing the version before, and keeping what people did there.

Start with ``version_before.py``.
"""
