"""The one place the services agree: event envelope, event schemas, routing table.

Start with ``events.py``.
"""
