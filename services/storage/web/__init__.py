"""Storage's pages and API.

The files here have the main routes of releases and the log, the export page, and the vault as other
services reach it. Start with ``pages.py``.
"""
