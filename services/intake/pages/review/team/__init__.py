"""The page of the standing team, and who signs for each partner on a case.

Start with ``team_page.py``.
"""
