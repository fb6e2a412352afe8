"""The partnership's standing team, its roles on a case, and changing who holds a case's seats.

Start with ``standing_team.py``.
"""
