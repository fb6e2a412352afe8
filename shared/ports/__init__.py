"""What the services need from the outside world, as Protocols, with a file for each port.

``shared.adapters`` implements them. Start with ``clock.py``, a small one.
"""
