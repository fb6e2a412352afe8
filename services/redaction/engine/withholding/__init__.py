"""Finding a withheld passage again in other text: copied, misread or retold.

Start with ``secret_matching.py``.
"""
