"""The steps of the review process, from a referral to publication, and their kinds of record.

Start with ``kinds/start.py``.
"""
