"""The pages for a copy's preview and title, and for the schedule of an information request.

Start with ``preview.py``.
"""
