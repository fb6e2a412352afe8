"""Today, the board, the page of a case, and the task lists. Start with ``case.py``."""
