"""The entities of a web page, such as "&nbsp;", which case systems leave in exported cells.

People write "R&D;" and "S&LT;" too, and a link has "&copy=1". So only a whole entity counts, of
those that programs write. ``html.unescape`` alone would reword the last two.
"""

import re
import unicodedata
from html import unescape
from html.entities import name2codepoint

_ENTITY = re.compile(r"&(?:#\d{1,7}|#[xX][\dA-Fa-f]{1,6}|(?P<name>[A-Za-z][A-Za-z\d]{1,7}));")
_ESCAPED_AGAIN = re.compile(r"&(?:amp;)+")
_OF_MARKUP = frozenset(("amp", "apos", "gt", "lt"))
_IN_WORDS = "LPZ"  # Unicode's classes of letters, punctuation and spaces


def read_entities(text: str) -> str:
    """Return a cell's text with the character that each entity stands for."""
    if "&" not in text:
        return text
    # Each system that a note passes through may escape it again: "O&amp;#39;Brien".
    return _ENTITY.sub(_read_entity, _ESCAPED_AGAIN.sub("&", text))


def _read_entity(entity: re.Match[str]) -> str:
    name, character = entity["name"], unescape(entity[0])
    if not name:
        is_readable = character not in {"", "\ufffd"} and (
            character.isprintable() or character.isspace()
        )
        return character if is_readable else entity[0]
    if name in _OF_MARKUP:
        return character
    if name not in name2codepoint:
        return entity[0]
    # The names of symbols are often words, as in "quiet&shy;".
    follows_a_word = entity.string[max(entity.start() - 1, 0) : entity.start()].isalpha()
    is_symbol = unicodedata.category(character)[0] not in _IN_WORDS
    return entity[0] if follows_a_word and is_symbol else character
