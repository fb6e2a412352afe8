"""What a case takes over from its closed duplicate, and gives back if that is opened again.

Start with ``referrals.py``.
"""
