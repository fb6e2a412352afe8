"""Builds the services from settings and runs them, in one process or each alone.

Start with ``composition.py``.
"""
