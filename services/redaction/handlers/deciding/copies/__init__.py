"""The titles that recipients see on their copies: typed by an officer, or the file's own.

Start with ``file_titles.py``.
"""
