"""``lockgate setup``: a whole site on one Debian machine."""
