"""The second reader's pages and API: questions, reading the copies, approving, sending back.

Start with ``approval.py``.
"""
