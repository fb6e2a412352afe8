"""What the commands of ``lockgate`` do, one file or folder to a command.

Start with ``services/cli.py``, which leads to each.
"""
