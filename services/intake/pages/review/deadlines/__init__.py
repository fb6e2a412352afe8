"""The forms for the facts that deadlines run on, and the page of bank holidays.

Start with ``facts.py``.
"""
