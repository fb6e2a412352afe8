"""The pages of the terms of reference, the briefing, report drafts and the check of facts.

Start with ``shared_texts.py``.
"""
