"""The second reading: who waits for what, the questions, approvals, and their withdrawal.

Start with ``approvals.py``.
"""
