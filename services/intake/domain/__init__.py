"""What intake keeps and the rules it keeps it by, with no input or output.

A subject that needs only one file has it here, as do the order of a case's tasks and the wording of
letters to the family. Start with ``cases.py``; ``records.py`` lists all that is kept.
"""
