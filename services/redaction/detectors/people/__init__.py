"""Who is meant by each name in a text, of all the people in its case.

Start with ``resolver.py``.
"""
