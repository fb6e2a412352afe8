"""Where the root key lies: a file, a hardware security module, or Vault or OpenBao.

Start with ``file.py``, which keeps signing keys too.
"""
