"""The deadlines of a case: the facts they run on, when each is due, and when reminders go.

Start with ``due_dates.py``.
"""
