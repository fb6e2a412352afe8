"""Passages that an officer withholds from chosen recipients, and the case's stored secrets.

Start with ``withheld.py``.
"""
