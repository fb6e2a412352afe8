"""What must not stand in typed text that leaves word for word, such as a signed decision.

Start with ``signed_texts.py``.
"""
