"""Finds the values on the case register, however they are written. Start with ``matcher.py``."""
