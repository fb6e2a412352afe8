"""Reads untrusted files into text and geometry, with a folder for each family of formats.

Start with ``protocols.py``.

Whatever parses a file runs only inside the sandbox, from ``program``. The service imports ``host``,
and of ``base`` the modules that parse no file.
"""
