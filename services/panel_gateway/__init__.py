"""Reference receiver for Panel packs: verifies, decrypts, deduplicates, signs a receipt.

Start with ``app.py``.
"""
