"""Which marks of the partnership's own papers need a person, and the logo on their covers.

Start with ``lines.py``.
"""
