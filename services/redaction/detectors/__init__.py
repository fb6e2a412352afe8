"""Detectors find what may identify somebody: text in, spans out.

They are pure: no file, no network, no clock. Start with ``base.py``.
"""
