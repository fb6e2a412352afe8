"""What can be asked of the front desk: flat functions over ports.

The files here keep people and their roles, the address book, guests' links and codes, API tokens
and the standing team. Start with ``directory.py``.
"""
