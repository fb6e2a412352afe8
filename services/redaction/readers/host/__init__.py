"""The trusted side: starts the reader in the sandbox and checks what it answers.

Start with ``client.py``.
"""
