"""Writes the manual's reference pages from the code. Run it with ``make docs``.

Each page has a module here, which reads the code, and a template in ``pages/``, which holds the
hand-written text and says where each table goes. Start with ``writing.py``.
"""
