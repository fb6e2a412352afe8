"""What can be done at intake below the steps of a review: flat functions over ports.

The files here serve every step, such as deadlines and their reminders, records with fields, and the
check of typed text. Start with ``desk.py``.
"""
