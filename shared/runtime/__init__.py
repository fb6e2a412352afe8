"""Runs a composed service: relay, consumers, timers, and whoever starts them again.

Start with ``runner.py``; ``compose.py`` chooses the adapters.
"""
