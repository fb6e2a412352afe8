"""The tables and patterns of this package, for the editor's script that reads pasted text."""

import json
from functools import cache

from shared.office import superscripts
from shared.office.colours import HUES
from shared.office.formatting import ANSWER, BAR
from shared.office.symbol_fonts import TICKED, UNTICKED, list_sign_fonts


@cache
def dump_paste_rules() -> str:
    """The JSON that ``editor/word_text.js`` reads, with patterns in JavaScript's dialect."""
    patterns = {
        "answer": ANSWER,
        "note": superscripts.NOTE,
        "exponent": superscripts.EXPONENT,
        "ten": superscripts.TEN,
        "length": superscripts.LENGTH,
    }
    rules = {
        "fonts": [
            (name, "".join(map(chr, signs)), "".join(signs.values()))
            for name, signs in list_sign_fonts()
        ],
        "patterns": {
            name: one.pattern.replace(r"\A", "^").replace(r"\Z", "$")
            for name, one in patterns.items()
        },
        "boxes": (UNTICKED, TICKED),
        "hues": HUES,
        "bar": BAR,
    }
    return json.dumps(rules, ensure_ascii=False, separators=(",", ":"))
