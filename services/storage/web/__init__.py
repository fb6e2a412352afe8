"""Storage's pages and API, by subject.

``pages.py`` and ``api.py`` gather the subjects' routes. The export page, and the vault as other
services reach it, lie loose here. Start with ``pages.py``.
"""
