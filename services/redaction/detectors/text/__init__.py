"""Normalises text and searches it quickly, for all detectors. Start with ``windows.py``."""
