"""How an email leaves: over SMTP, into a folder, or not at all.

Its words are in the notification service. Start with ``smtp.py``.
"""
