"""Which names are one person, and the labels of people and places that nobody registered.

Start with ``labels.py``.
"""
