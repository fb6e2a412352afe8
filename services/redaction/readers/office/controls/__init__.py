"""Form controls in office files, such as boxes to tick, and their answers.

Start with ``activex.py``.
"""
