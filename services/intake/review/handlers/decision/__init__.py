"""The partners' decision: writing it, its annexes, the second reading, and signing.

The last signature hands the pack and its cover to notification. Start with ``decisions.py``.
"""
