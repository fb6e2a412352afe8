"""What pages and the API both show, as the person who asks may see it.

What waits on Today, the list of cases and a review's tasks are worked out here. Start with
``today.py``.
"""
