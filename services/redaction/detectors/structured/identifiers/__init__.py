"""Finds NHS and other reference numbers, postcodes, telephones, e-mail addresses and passwords.

Start with ``detector.py``.
"""
