"""A case's board: what each document waits for, who works on it, and telling them so.

Start with ``work_queue.py``.
"""
