"""What a process asks of the operating system: cores, memory, priority and system calls.

Start with ``cores.py``.
"""
