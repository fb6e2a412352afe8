"""Structured logs, metrics and traces, with an allow-list of fields. Start with ``log.py``."""
