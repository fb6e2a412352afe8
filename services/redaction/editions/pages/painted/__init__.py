"""Pages that go out as pictures: lines are blanked and painted again in the page's own style.

Start with ``painting.py``.
"""
