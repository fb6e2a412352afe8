"""Writing files: whole or not at all, on a mounted disk, or as a ZIP made while it is sent.

Start with ``durable.py``.
"""
