"""``lockgate setup``: a whole site on one Debian machine. Start with ``command.py``."""
