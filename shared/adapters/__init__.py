"""Implementations of the ports: a folder for a port that has several files.

The files here are named port_technology, or are what several adapters use, such as the HTTP client.
Start with ``shared/runtime/compose.py``, which chooses among them.
"""
