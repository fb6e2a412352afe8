"""The dashboard and a case's timeline, with their charts and downloads.

Start with ``dashboard.py``.
"""
