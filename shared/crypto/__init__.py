"""The cryptography with which Lockgate seals, signs and proves things.

It takes and returns bytes, and touches no file or network. Start with ``sealed.py``.

The formats are described in docs/formats, and their test vectors are in tests/vectors.
"""
