"""Giving a recipient copies: opening, extending, holding and recalling a release.

Who may download one, and to which key it is encrypted, is decided here too. Start with
``lifecycle.py``.
"""
