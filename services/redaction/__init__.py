"""Takes identifiers out of documents, lets people check that, and proves each copy.

Rules are in ``domain``, work on files in ``engine``, actions in ``handlers`` and screens in
``web``; the same subject has the same folder name in each. Start with ``bootstrap.py``.
"""
