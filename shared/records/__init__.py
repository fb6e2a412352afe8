"""Rows that several services keep in the same way, each in its own database."""
