"""How long a case is kept, its destruction by two people, and deleting a wrong child's file.

Start with ``lifecycle.py``.
"""
