"""The front desk's pages: signing in, accounts, the address book, guests and a case's people.

Start with ``sign_in.py``.
"""
