"""What an XLSX or CSV edition may contain, and which of its markup says nothing.

Start with ``workbook.py``.
"""
