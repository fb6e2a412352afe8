"""The pages on which a case's register is listed, typed and imported, and its API.

Start with ``page.py``.
"""
