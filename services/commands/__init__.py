"""The commands of ``lockgate``: their options, and what they do.

In a folder, the options are in ``cli.py``. Start with ``services/cli.py``, which leads to each.
"""
