"""Finds quasi-identifiers: what points to somebody without naming them."""
