"""The pages on which a manager asks agencies, and an agency answers or sends its files.

Start with ``one_request.py``.
"""
