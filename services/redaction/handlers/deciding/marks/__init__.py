"""Deciding on marks, boxes and pages, in one document or everywhere, and what came back.

Start with ``proposals.py``.
"""
