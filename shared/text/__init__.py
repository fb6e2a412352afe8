"""How Lockgate reads text: one fold, one tokeniser, one sentence splitter and one date grammar.

The table of identifiers, such as the NHS number, is here too. Start with ``folding.py``.

Nothing here does I/O or knows about cases. The verifier keeps its own reading of text, so that one
fault cannot both let a name through and fail to find it.
"""
