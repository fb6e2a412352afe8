"""Storage's conversions of what earlier releases stored, where a migration cannot do it.

They need the keys, so they run in the service after it starts. Start with ``conversions.py``, which
lists them for ``bootstrap``.
"""
