"""The kinds of agency and public service, and the national bodies, with what each is called.

Start with ``public_services.py``.
"""
