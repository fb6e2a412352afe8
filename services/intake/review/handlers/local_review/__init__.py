"""A commissioned review: terms of reference, the reviewer, report drafts, the check of facts.

A national review takes the same steps. Start with ``terms.py``.
"""
