"""The commands that work on files without the service: ``redact`` and ``chronology``.

Start with ``redact.py``.
"""
