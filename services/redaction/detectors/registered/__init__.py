"""Finds the values on the case register."""
