"""What the decisions in a case's table hide, and making every mark follow them.

Start with ``word_rules.py``.
"""
