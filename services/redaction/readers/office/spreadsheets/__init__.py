"""The reader of Excel workbooks: sheets, rows, comments and drawings.

Start with ``workbook.py``.
"""
