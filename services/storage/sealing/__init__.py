"""The vault: sealed objects and the keys of cases. Start with ``vault.py``."""
