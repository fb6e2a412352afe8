"""The web server: its threads, slow clients and large request bodies. Start with ``serving.py``."""
