"""The learning briefing, recommendations and their owners, and a case's themes.

Start with ``recommendations_and_themes.py``.
"""
