"""``lockgate bring-in``: sends the folder of a case that began outside Lockgate.

Start with ``bring_in.py``.
"""
