"""What becomes of the detectors' findings: overlaps settled, and marks kept in a new search.

What a sender hid is proposed here too. Start with ``overlap.py``.
"""
