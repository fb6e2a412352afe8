"""The bus that carries events between services, on RabbitMQ or on SQL.

Start with ``rabbit.py`` or ``sql.py``.
"""
