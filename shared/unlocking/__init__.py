"""Opening password-protected PDF, Office and ZIP files in the sandbox. Start with ``client.py``."""
