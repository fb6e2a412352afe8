"""The reader of picture files, which also finds the sheet of paper in a photograph.

Start with ``pictures.py``.
"""
