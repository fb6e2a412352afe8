"""``lockgate demo``: plays the story, checks each promise, and writes a page that shows the run.

The story is one review from an agency's upload to the Panel's receipt, with made-up people. Start
with ``command.py``.

The demo and the journey tests play this one story, over HTTP, as the people in it would. Every
name, number and address is invented or from a range reserved for tests.
"""
