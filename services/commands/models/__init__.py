"""``lockgate models``: fetches the name model, the only download that Lockgate makes.

Start with ``fetching.py``.
"""
