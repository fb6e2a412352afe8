"""Who is asking and whether they are let in: cookies, tokens, and the guard on every route.

Start with ``guard.py``.
"""
