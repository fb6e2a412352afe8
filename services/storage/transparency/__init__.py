"""The transparency log: appending, publishing and witnessing. Start with ``log.py``."""
