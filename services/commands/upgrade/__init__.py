"""``lockgate upgrade``: a new release for a site that ``lockgate setup`` made, and the way back.

Start with ``command.py``.
"""
