"""Labels as the words of a sentence: "Child A's bag", "on a date in spring", "aged 5 to 9".

A label that names nothing, such as "[address]" or "[Withheld]", keeps its brackets: the reader must
see that something is missing.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace

from services.redaction.domain.labels import without_number
from services.redaction.domain.spans import Category, Replacement, Span
from services.redaction.editions.apply import Piece, is_withheld
from services.redaction.editions.content import bracketed

_NAMED = frozenset(
    Category[name]
    for name in "PERSON STAFF SCHOOL HEALTH_PROVIDER PLACEMENT PLACE ORGANISATION ADDRESS".split()
)
_SAYS_MISSING = re.compile(r"redact|removed|withheld|hidden", re.IGNORECASE)
_BEFORE_A_DAY = re.compile(r"\b(?:on|dated) \Z", re.IGNORECASE)
_BEFORE_AN_AGE = re.compile(r"\bage[ds]?(?: of|:)? \Z", re.IGNORECASE)
_BEFORE_A_SENTENCE = re.compile(r"(?:\A[\d.\s]*|[.?!] |\n)\Z")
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
            if piece.text in names and written:
                written[-1] = _drop_role(written[-1], words)
        elif after_name and _BARE_APOSTROPHE.match(words) and not _OPEN_QUOTE.search(before):
            words = f"{words[0]}s{words[1:]}"  # "Child A' bag" would tell how the name ends
        written.append(replace(_find_look(pieces, at) if piece.label else piece, text=words))
        before, after_name = (before + words)[-_REACH:], piece.label and piece.text in names
    return written


def _choose_words(label: str, before: str, names: Collection[str]) -> str:
    inner = label[1:-1]
    if label in names or label.startswith("[Day 0"):
        return inner
    if label.startswith("[date: "):
        words = "a date in " * bool(_BEFORE_A_DAY.search(before)) + inner.removeprefix("date: ")
    elif label.startswith("[age "):
        words = "aged " * (not _BEFORE_AN_AGE.search(before)) + inner.removeprefix("age ")
    else:
        return bracketed(label)
    return words[0].upper() + words[1:] if _BEFORE_A_SENTENCE.search(before) else words


def _drop_role(piece: Piece, name: str) -> Piece:
    """So that "social worker Jo Hart" does not become "social worker Social Worker 1"."""
    role = re.compile(rf"(?<![\w-]){re.escape(without_number(name))} \Z", re.IGNORECASE)
    return replace(piece, text=role.sub("", piece.text))


def _find_look(pieces: Sequence[Piece], at: int) -> Piece:
    nearest = (
        next((one for one in side if not one.label and one.text.strip()), None)
        for side in (pieces[:at][::-1], pieces[at + 1 :])
    )
    looks = {replace(one, text="") for one in nearest if one and one.look != "note"}
    return looks.pop() if len(looks) == 1 else Piece("")
