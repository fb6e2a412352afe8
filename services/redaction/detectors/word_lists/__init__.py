"""Word lists, one to a module: given names, places, everyday words and others.

The words are in ``data/*.txt``, each file with its source and licence. Start with ``cues.py``.
"""
