"""The reader of PowerPoint presentations. Start with ``presentation.py``."""
