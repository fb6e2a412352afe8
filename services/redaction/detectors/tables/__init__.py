"""Word lists. The words are in ``data/*.txt``, each file with its source and licence."""
