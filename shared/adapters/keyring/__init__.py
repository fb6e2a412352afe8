"""Where the wrapped keys of cases lie: a primary store and its mirrors. Start with ``blobs.py``."""
