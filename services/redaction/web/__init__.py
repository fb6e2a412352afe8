"""The redaction service's pages and API, by subject.

``api.py`` gathers the API's main routes, and what several subjects show or ask lies loose here.
Start with ``desk.py``.
"""
