"""Everything at rest is sealed, and every opening is on the record.

Storage also releases copies to their recipients, who read and download them here. Start with
``bootstrap.py``.
"""
