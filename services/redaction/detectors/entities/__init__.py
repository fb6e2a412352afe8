"""Finds people, places and organisations that are not registered. Start with ``proper.py``."""
