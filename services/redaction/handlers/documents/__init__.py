"""What is stored of a case's documents and their copies, for every step above to use.

Labels, and what each copy leaves out, lie loose here with the files themselves. Start with
``reviews.py``.
"""
