"""What the notification service does: flat functions over ports, one per event or timer.

Start with ``telling.py`` for who gets which email, or ``packing.py`` for sending the Panel's pack.
"""
