"""Readers' messages, the manager's answers, and a reviewer's questions to an agency.

Start with ``from_readers.py``.
"""
