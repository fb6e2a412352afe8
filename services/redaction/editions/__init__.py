"""Writes the copies that recipients get: editions, which hold no byte of their source file.

``withheld.py`` takes passages out of any edition. Start with ``apply.py``, which puts labels in.

``text_edition`` typesets the content afresh, ``table_edition`` writes values, ``page_edition``
rebuilds pages from pixels. All three take a reading and replacements and know nothing of how
either was made.
"""
