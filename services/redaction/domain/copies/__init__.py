"""A recipient's copy: its title, how it differs from its source, and when it must be closed.

Start with ``closing.py``.
"""
