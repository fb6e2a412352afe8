"""The fork server, which loads the verifier once and forks it for every request.

Start with ``server.py``.
"""
