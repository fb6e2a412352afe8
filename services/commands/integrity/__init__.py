"""The commands that check that the log and the stored documents are whole.

Start with ``cli.py``.
"""
