"""Importing a register from JSON, CSV, copied cells or a workbook. Start with ``importing.py``."""
