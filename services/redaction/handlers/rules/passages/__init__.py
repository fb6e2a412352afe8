"""What was left out of a record for a relative, and the passages that nobody has chosen yet.

Start with ``left_out.py``.
"""
