"""Finds unregistered towns, streets and homes, and organisations such as schools and surgeries.

Start with ``towns.py``.
"""
