"""Pure rules of notification: what is told to whom in which words, and when to try again.

Start with ``templates.py``, which makes each email from the words in ``emails``.
"""
