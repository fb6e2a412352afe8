"""Constants of screens that have been replaced."""

BLOCKS_AT_ONCE = 120
"""No page of text has more blocks than this; ``domain.pagination`` divides them."""
KEYS = "123456789abcdefghijklmnopqrstuvwxyz"
