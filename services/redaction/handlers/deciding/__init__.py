"""What officers decide: marks, labels, withheld passages, and the secrets that follow.

``forecast.py`` says what a change of the register would withdraw. Start with ``changes.py``.
"""
