"""The pages on which a case's register is listed, typed and imported. Start with ``page.py``."""
