"""An upload on its way in, and the accepted document that it becomes. Start with ``uploads.py``."""
