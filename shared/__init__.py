"""What every service stands on.

It never imports a service. Start with ``settings.py``, which has every setting.
"""
