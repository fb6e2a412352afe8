"""What can be done in the review process, one folder to a step.

Each handler names the ports that it uses. The files here serve several steps, such as the partners'
seats and the holds on copies. Start with ``start/cases.py``.
"""
