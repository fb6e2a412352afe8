"""What the services keep under a case's key besides documents, such as titles and typed text.

Start with ``sealed_text.py``.
"""
