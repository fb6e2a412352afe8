"""What could still identify somebody, and what the second reader answered and approved.

Start with ``residual.py``.
"""
