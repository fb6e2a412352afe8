"""How the marks of the partnership's own papers begin, in a first draft and in the next.

Start with ``answers.py``.
"""
