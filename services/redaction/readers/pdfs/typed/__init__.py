"""Parts a typed page into its words and its ground, so that a copy can keep it as real type.

Start with ``grounds.py``.
"""
