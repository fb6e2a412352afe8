"""The partners' decision, its seats and signatures, and what is kept around the signed text.

Start with ``decisions.py``.
"""
