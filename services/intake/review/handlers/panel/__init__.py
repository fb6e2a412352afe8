"""Whether the signed pack has reached the Panel: held back, unsent, sent or acknowledged.

The notification service makes and sends it. Start with ``pack_sent.py``.
"""
