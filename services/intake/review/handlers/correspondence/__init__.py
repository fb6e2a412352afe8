"""Notices to the Panel, the Department for Education, Ofsted and the NSPCC.

Start with ``dispatch.py``.
"""
