"""The API of the review process, one file to a step.

Start with ``case_records.py``, which serves every kind of record.
"""
