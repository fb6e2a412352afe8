"""Everything that comes in: incidents, agencies' records and returns, partners' decisions.

It runs a review from referral to publication, and keeps accounts and sign-in. Start with
``bootstrap.py``.
"""
