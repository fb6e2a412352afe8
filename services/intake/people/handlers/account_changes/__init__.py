"""Changes to an account: who is told, and the second person who must agree to a new link.

Start with ``changes.py``.
"""
