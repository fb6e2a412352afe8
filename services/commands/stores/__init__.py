"""The commands that make the databases and stores ready before a start.

One of them lists the copies that the start will close. Start with ``cli.py``.
"""
