"""The commands of ``lockgate``: their options, and what they do.

A folder keeps its commands' options in a module called ``cli``. Start with ``services/cli.py``,
which leads to each.
"""
