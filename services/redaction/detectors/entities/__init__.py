"""Finds people, places and organisations that are not registered."""
