"""Who is on a case, who is to get each document, and who reads its dates as written.

Start with ``choices.py``.
"""
