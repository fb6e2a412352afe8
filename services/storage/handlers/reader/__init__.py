"""What a recipient may read now, with its titles and the key to its labels.

Start with ``reading.py``.
"""
