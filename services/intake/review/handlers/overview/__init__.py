"""Where cases stand: the board, the page of one case, and which tasks are done.

Start with ``board.py``.
"""
