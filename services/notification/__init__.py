"""Everything that goes out, exactly once, with a receipt: emails, notices and the Panel's pack.

Start with ``bootstrap.py``.
"""
