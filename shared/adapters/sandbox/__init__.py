"""The confined process in which untrusted files are parsed, with Landlock and seccomp.

Start with ``process.py``.
"""
