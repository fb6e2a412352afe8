"""The pages of a referral, the threshold, the notification, and bringing in an existing case.

Start with ``referrals.py``.
"""
