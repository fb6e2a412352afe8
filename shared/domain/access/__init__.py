"""Who may do what: roles and the policy table, access tokens and one-time codes.

Start with ``policy.py``.
"""
