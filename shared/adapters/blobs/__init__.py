"""Where sealed bytes are stored: a folder, or an S3 store.

Start with ``folder.py`` or ``s3.py``.
"""
