"""What storage does when something happens or somebody asks.

It sees ports, never a framework. The files here hear other services' events, keep the search index,
and take two people's agreement to an export. Start with ``facts.py``.
"""
