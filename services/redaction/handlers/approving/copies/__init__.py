"""Planning what each recipient's copy hides, and saying why copies were closed.

Start with ``edition_plans.py``.
"""
