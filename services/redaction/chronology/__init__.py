"""The integrated chronology: agencies' tables found, merged, and written for one audience.

Start with ``rows.py``.

Nothing here does I/O but ``command``, and ``export`` for its proof.
"""
