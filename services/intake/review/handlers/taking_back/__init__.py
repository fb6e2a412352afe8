"""Taking back what a manager recorded by mistake. Start with ``entries.py``.

Nothing is deleted. The entry stops counting, the version that it replaced counts again, and a
record of the kind ``taken-back`` says who did that and why.
"""
