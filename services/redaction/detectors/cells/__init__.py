"""Tables as detection reads them: cells, the headings that speak for them, boxes, seams.

Start with ``tabled.py``. ``tables.py`` works out the rows and columns that it is handed.
"""
