"""A service's state in SQLite or PostgreSQL: engines, tables, the unit of work and the outbox.

Start with ``unit_of_work.py``.
"""
