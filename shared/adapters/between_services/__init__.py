"""One service asking another over HTTP, where they run apart. Start with ``client.py``."""
