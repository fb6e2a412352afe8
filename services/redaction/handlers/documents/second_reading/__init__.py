"""What an approval is bound to, and why a document that was sent on is open again.

Start with ``decision_hashes.py``.
"""
