"""Working out the second reader's questions about the words that a copy shows.

Start with ``document_questions.py``.
"""
