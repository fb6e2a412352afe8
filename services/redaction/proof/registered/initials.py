"""Whether a letter beside a surname that the recipient may read is somebody else's initial.

A mother reads "Isla Whitaker", and not "Whitaker, S.". The search takes a text as bare words or
bare letters, in which "Whitaker's" and "is Whitaker" spell that too. Only a letter that plainly
belongs to another word is passed, and only where the surname by itself may be read or is sought.
"""

import re
from collections.abc import Sequence

from services.redaction.proof.fold import Token, tight
from services.redaction.proof.registered.needles import Needle, Needles
from services.redaction.proof.registered.wordlike import TITLES

_CONTRACTIONS = frozenset({"s", "d", "ll", "m", "re", "t", "ve"})
# Typists and OCR give an apostrophe as another raised mark, or with a space beside it.
_SCANNED_APOSTROPHE = re.compile(r" ?['`\"] ?")
_SENTENCE_BREAK = re.compile(r"[.!?:;\r\n]")
_ABBREVIATION_GOES_ON = re.compile(r"[./&-][^\W_]")
_WORD_BEGINNING = re.compile(r"[^\W\d_]+'?\Z")
_LONGEST_WORD = 40


def is_chance_phrase(
    needle: Needle,
    folded: str,
    tokens: Sequence[Token],
    start: int,
    readable_names: Sequence[tuple[int, int]],
) -> bool:
    """Return whether the words from ``start`` spell initials and a surname only by chance.

    ``readable_names`` are the ranges of tokens that are names which the recipient may read.
    """
    form = tuple(needle.form.split())
    if form[: len(needle.surname)] != needle.surname:
        # A quotation may open with an initial, so only a true apostrophe counts before the surname.
        return _ends_contraction(folded, tokens, start, scanned=False)
    first_initial = start + len(needle.surname)
    if _ends_contraction(folded, tokens, first_initial, scanned=True):
        return True
    ends_readable_name = any(
        name_start < start and name_end == first_initial for name_start, name_end in readable_names
    )
    if not ends_readable_name or _get_gap_before(folded, tokens, start) != " ":
        return False
    # "Isla Whitaker, S." may be two cells of a table, so the readable name alone is not enough.
    return not _is_written_as_initials(folded, tokens, first_initial, start + len(form) - 1)


def is_possessive(
    needle: Needle, needles: Needles, folded: str, tokens: Sequence[Token], start: int
) -> bool:
    """Return whether a surname and initial are "Whitaker's", and the surname is sought by itself.

    It is then found as that surname, and a person's decision about the surname holds for it.
    """
    surname = needle.surname
    if not surname or tuple(needle.form.split()[:-1]) != surname:
        return False
    is_sought = any(form == surname for form, _ in needles.phrases.get(surname[0], ()))
    return is_sought and _ends_contraction(folded, tokens, start + len(surname), scanned=False)


def is_chance_run(needle: Needle, folded: str, needles: Needles) -> bool:
    """Return whether a text spells initials and a surname, run together, only by chance."""
    surname = "".join(needle.surname)
    if not needle.form.endswith(surname):
        # The register gives only an initial, and "Whitaker said" holds "Whitaker S".
        return _is_start_of_next_word(needle, folded)
    initials = needle.form.removesuffix(surname)
    surname_pattern = r"[\W_]*".join(map(re.escape, needle.surname))
    apart = re.compile(rf"({re.escape(initials)})[^\w\s]*\s[\W_]*{surname_pattern}", re.IGNORECASE)
    # A digit stands in for each chance hit, so that its neighbours spell nothing together.
    rest = apart.sub(lambda hit: "0" if _ends_longer_word(folded, hit) else hit[0], folded)
    return not needles.stands(needle.form, tight(rest))


def _is_start_of_next_word(needle: Needle, folded: str) -> bool:
    """Return whether a gap always parts the surname from the letters; ``phrases`` judge those."""
    surname = "".join(needle.surname)
    initials = needle.form.removeprefix(surname)
    apart = re.compile(rf"{re.escape(surname)}[\W_]+{re.escape(initials)}", re.IGNORECASE)
    return needle.form not in tight(apart.sub("0", folded))


def _get_gap_before(folded: str, tokens: Sequence[Token], index: int) -> str:
    return folded[tokens[index - 1].end : tokens[index].start]


def _ends_contraction(folded: str, tokens: Sequence[Token], index: int, *, scanned: bool) -> bool:
    """Return whether a token is the "s" of "Whitaker's", or its like."""
    ending = tokens[index]
    if index == 0 or ending.word not in _CONTRACTIONS:
        return False
    gap = _get_gap_before(folded, tokens, index)
    if gap == "'":
        return True
    return scanned and not ending.capital and _SCANNED_APOSTROPHE.fullmatch(gap) is not None


def _is_written_as_initials(folded: str, tokens: Sequence[Token], first: int, last: int) -> bool:
    """Return whether letters are capitals that open no sentence and no abbreviation ("D.O.B.")."""
    if not tokens[first].capital:
        return False
    if _SENTENCE_BREAK.search(_get_gap_before(folded, tokens, first)):
        return False
    return _ABBREVIATION_GOES_ON.match(folded, tokens[last].end) is None


def _ends_longer_word(folded: str, hit: re.Match[str]) -> bool:
    """Return whether the letters that were taken for initials are the end of a word."""
    beginning = _WORD_BEGINNING.search(folded, max(0, hit.start() - _LONGEST_WORD), hit.start())
    if beginning is None:
        return False
    initials = hit[1]
    if beginning[0][-1].islower() and initials[0].isupper():
        return False  # "contactS Whitaker" has lost a space.
    # "Mrs Whitaker" may well be the person who is hidden.
    return (beginning[0] + initials).lower() not in TITLES
