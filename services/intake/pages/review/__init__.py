"""The pages of the review process, under the same subjects as its handlers.

A subject that needs only one file has it here, as the rapid review and information requests do.
Start with ``case_records.py``, the page of every kind of record.
"""
