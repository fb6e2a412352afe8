"""What all readers build a reading with: its blocks, lines, tables, pictures and warnings.

Start with ``assemble.py``.
"""
