"""Starting a case: the referral, the threshold and the serious incident notification.

Bringing in an existing case, and offering a case's people to its identity register, are here too.
Start with ``cases.py``.
"""
