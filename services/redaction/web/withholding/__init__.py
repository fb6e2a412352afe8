"""The pages on which passages are withheld from recipients, listed for a case, and lifted.

Start with ``withhold.py``.
"""
