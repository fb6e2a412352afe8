"""Normalising and searching text."""
