"""Storage's facts and rules: keys, objects, the log, releases, search and retention.

Standard library only. Start with ``records.py``.
"""
