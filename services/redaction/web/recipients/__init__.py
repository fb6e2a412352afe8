"""The pages that set whose names a relative or reviewer reads, and the partners' own view.

Start with ``child_names.py``.
"""
