"""Redaction's conversion of the cases that earlier releases stored, where a migration cannot do it.

It needs the keys, so it runs in the service after it starts. Start with ``conversions.py``, which
has its steps. ``waiting.py`` keeps every request and event from a case until it is converted, so
no handler need ask which release stored something.
"""
