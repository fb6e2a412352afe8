"""From an approval to a proved edition, and what is read or listed of editions.

Start with ``editions.py``.
"""
