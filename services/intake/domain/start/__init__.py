"""What a serious incident notification asks, and the earlier steps of a case that is brought in.

Start with ``notification_form.py``.
"""
