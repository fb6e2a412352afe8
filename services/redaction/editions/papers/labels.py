"""Names as the words of a sentence: "Child A's bag".

Every other label keeps its brackets: the reader must see that its words are not the author's.
"""

import re
from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace

from services.redaction.domain.names.labels import without_number
from services.redaction.domain.spans import Category, Replacement, Span
from services.redaction.editions.apply import Piece, is_withheld
from services.redaction.editions.typeset.content import bracketed

_NAMED = frozenset(
    Category[name]
    for name in "PERSON STAFF SCHOOL HEALTH_PROVIDER PLACEMENT PLACE ORGANISATION ADDRESS".split()
)
_SAYS_MISSING = re.compile(r"redact|removed|withheld|hidden|\?", re.IGNORECASE)
_BARE_APOSTROPHE = re.compile(r"['\u2019](?= \w)")
_OPEN_QUOTE = re.compile(r"(?:\u2018|(?<!\w)')(?:[^'\u2019]|(?<=\w)['\u2019](?=\w))*\Z")
_REACH = 400  # characters before a label that are looked at


def list_names(spans: Iterable[Span], written: Iterable[Replacement]) -> set[str]:
    """The labels that name a person, place or body, in their brackets."""
    starts = {one.start for one in spans if one.category in _NAMED}
    labels = {one.text for one in written if one.start in starts and not is_withheld(one)}
    return {one for one in labels if one[1:2].isupper() and not _SAYS_MISSING.search(one)}


def write_labels(pieces: Sequence[Piece], names: Collection[str]) -> list[Piece]:
    """The pieces with each label as text, which looks like its neighbours where they are alike."""
    written: list[Piece] = []
    before, after_name = "", False
    for at, piece in enumerate(pieces):
        words = piece.text
        if piece.label:
            words = _choose_words(words, before, names)
        elif after_name and _BARE_APOSTROPHE.match(words) and not _OPEN_QUOTE.search(before):
            words = f"{words[0]}s{words[1:]}"  # "Child A' bag" would tell how the name ends
        written.append(replace(_find_look(pieces, at) if piece.label else piece, text=words))
        before, after_name = (before + words)[-_REACH:], piece.label and piece.text in names
    return written


def _choose_words(label: str, before: str, names: Collection[str]) -> str:
    """After its own role a name keeps them too: "social worker [Social Worker 1]"."""
    doubles = f" {before.lower()}".endswith(f" {without_number(label[1:-1]).lower()} ")
    return label[1:-1] if label in names and not doubles else bracketed(label)


def _find_look(pieces: Sequence[Piece], at: int) -> Piece:
    nearest = (
        next((one for one in side if not one.label and one.text.strip()), None)
        for side in (pieces[:at][::-1], pieces[at + 1 :])
    )
    looks = {replace(one, text="") for one in nearest if one and one.look != "note"}
    return looks.pop() if len(looks) == 1 else Piece("")
