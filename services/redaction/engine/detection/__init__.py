"""Running the detectors and the name model on a file, and adding what only the verifier finds.

Start with ``detectors.py``.
"""
