"""A release as a file to take away: a ZIP, one PDF or an encrypted package.

Start with ``bundles.py``.
"""
