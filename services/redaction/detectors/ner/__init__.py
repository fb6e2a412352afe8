"""The rules' proposals weighed against what a named-entity model says of each word.

Guesses are also trimmed here, and spread to their other mentions. Start with ``weighing.py``.
"""
