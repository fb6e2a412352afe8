"""The demo's stories: their made-up people and files, and each step that is taken over HTTP.

Start with ``story.py``.
"""
