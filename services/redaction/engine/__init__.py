"""Detecting, building, signing and proving: what the service and the commands share.

It works on the files that it is given, and uses no database. Start with ``copies/pipeline.py``.
"""
