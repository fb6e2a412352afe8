"""The stored state of copies: complete, stopped by the verifier, or withdrawn.

Start with ``withdrawals.py``.
"""
