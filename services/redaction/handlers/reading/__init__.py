"""From an accepted document to its proposals, and reading or searching it again.

What follows from a destruction or a wrong child's file is here too. Start with
``readings.py``.
"""
