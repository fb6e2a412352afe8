"""Finding what an officer marks in one step: all the cells of a table's column.

Start with ``table_columns.py``.
"""
