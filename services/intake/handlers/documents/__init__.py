"""From an upload to an accepted document with a receipt, and taking a document back.

Protected files, brought-in folders and a wrong child's file are handled here too. Start with
``uploads.py``, then ``checking.py``.
"""
