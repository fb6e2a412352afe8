"""The workbench, where an officer decides on one document's marks: its page and its API.

Start with ``review.py``.
"""
