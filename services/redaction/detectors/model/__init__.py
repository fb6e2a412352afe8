"""Lockgate's own small sequence tagger, which proposes what the rules miss.

Its features and trained weights are here too. Start with ``detector.py``.
"""
