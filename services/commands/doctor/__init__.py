"""``lockgate doctor``: what this machine offers, and whether each dependency answers now.

Start with ``examination.py``.

Everything is tried live; no probe is left behind. For a service that runs apart it looks at what
that service needs, and that it may do no more than that.
"""
