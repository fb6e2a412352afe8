"""Untrusted files to text and geometry.

Whatever parses a file runs only inside the sandbox, from ``program``. The host imports ``client``,
which starts that program and checks what comes back, and the modules that parse no file:
``checking``, ``assemble``, ``warnings``, ``lines`` and ``turning``.
"""
