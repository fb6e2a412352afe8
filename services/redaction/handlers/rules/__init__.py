"""What a case hides from whom, and bringing its marks and copies into line with that.

Every change ends in ``reconciling.py``, and what several subjects use lies loose here. Start with
``case_rules.py``.
"""
