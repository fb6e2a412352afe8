"""What the redaction service does: flat functions over ports, one per command or event.

A document passes ``reading``, ``deciding``, ``approving`` and ``building``, which all stand on
``rules`` and ``documents``. Start with ``reading/readings.py``.
"""
