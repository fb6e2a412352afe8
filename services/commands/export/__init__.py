"""``lockgate export``: cases in open formats that need no Lockgate.

See docs/formats/export.md. Start with ``command.py``.
"""
