"""Numbers, dates and colours as Excel shows them, in a cell or in any office file's chart.

Start with ``cell_values.py``.
"""
