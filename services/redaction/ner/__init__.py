"""The named-entity model: its files, its process, and what it says of each word.

What is proposed from that is decided in ``detectors/ner``. Start with ``scoring.py``.
"""
