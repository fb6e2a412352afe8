"""The commands with which an operator adds an administrator or resets an account.

Start with ``add_administrator.py``.
"""
