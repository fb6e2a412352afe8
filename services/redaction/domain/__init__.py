"""The rules of redaction and the shapes of what it stores, by subject, without any I/O.

What every subject uses lies loose here. Start with ``records.py``.
"""
