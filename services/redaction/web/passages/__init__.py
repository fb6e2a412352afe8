"""The screens on which a relative's passages are chosen, and confirmed by a second reader.

Start with ``choosing.py``.
"""
