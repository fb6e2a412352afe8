"""The plain words that a paper's copy has in place of an agency's name. No I/O here.

An agency that the case has asked is called what its recorded kind says. Nothing is guessed from a
name: it counts only where the author wrote it whole, or without its legal form.
"""

import re
from collections.abc import Collection, Iterator, Sequence
from typing import NamedTuple

from services.redaction.domain.spans import Category, Reason, Replacement, Span
from shared.domain.organisations.agency_kinds import (
    OTHER,
    AgencyWords,
    add_indefinite_article,
    word_agencies,
)

_LEGAL_FORM = re.compile(
    r"(?i)\s+(?:NHS(?: Foundation)? Trust|Foundation Trust|NHSFT|Ltd\.?|Limited|CIC|LLP|plc)\Z"
)
_ARTICLE = re.compile(r"(?i)\Athe\s+")
_UNNAMED = re.compile(r"\[Organisation \d+\]")
_WORD_BEFORE = re.compile(r"(?<![\w'\u2019])([\w'\u2019]+)[ \xa0]\Z")
_DETERMINER = re.compile(
    r"his|her|its|their|our|your|my|these|those|no|any|each|every|some|several|both|another"
    r"|one|two|three|four|five|\w+['\u2019]s"
)
"""After these a name describes a noun and takes no article: "two police officers"."""
_PLURAL = re.compile(
    r" (?:staff|officers|workers|nurses|doctors|midwives|teachers|managers|professionals"
    r"|practitioners|records|notes|guidance|policy|policies|procedures)\b"
)
"""A name describes these too, and "a health service staff" is not English."""
_FINDER, _SURE = "asked-agencies", 0.89
_REACH = 40  # characters that are looked at before a name


class Agency(NamedTuple):
    """An agency that the case has asked, as the partnership has recorded it."""

    name: str
    kind: str


class _Mention(NamedTuple):
    """A place that names the agency with this number."""

    start: int
    end: int
    agency: int


def word_agency_names(
    text: str,
    labels: Sequence[Replacement],
    fixed: Collection[Replacement],
    asked: Sequence[Agency],
) -> list[Replacement]:
    """Return the plain words, in order, for each agency's name that has some of these labels.

    Each takes the place of all the labels that it touches. A name with a ``fixed`` label, which a
    person chose, is left alone.
    """
    mentions, agency_by_label = _find_whole_names(text, labels, fixed, asked)
    kinds = [agency.kind for agency in asked]
    for label in labels:
        if label in fixed or any(_overlaps(mention, label) for mention in mentions):
            continue
        if label.text not in agency_by_label and _UNNAMED.fullmatch(label.text):
            agency_by_label[label.text] = len(kinds)
            kinds.append(OTHER)
        if label.text in agency_by_label:
            mentions.append(_Mention(label.start, label.end, agency_by_label[label.text]))

    words = word_agencies(kinds)
    introduced: set[int] = set()
    wordings = []
    for mention in sorted(mentions):
        is_first = mention.agency not in introduced
        wordings.append(_write(text, mention, words[mention.agency], is_first=is_first))
        introduced.add(mention.agency)
    return wordings


def find_agency_names(text: str, asked: Sequence[Agency]) -> Iterator[Span]:
    """Yield a proposal for each place that names one of these agencies."""
    for mention in _search(text, asked):
        article = _ARTICLE.match(text[mention.start : mention.end])
        start = mention.start + (article.end() if article else 0)
        yield Span(
            start,
            mention.end,
            Category.ORGANISATION,
            "Organisation",
            Reason.QUASI_ID,
            _FINDER,
            _SURE,
        )


def _find_whole_names(
    text: str,
    labels: Sequence[Replacement],
    fixed: Collection[Replacement],
    asked: Sequence[Agency],
) -> tuple[list[_Mention], dict[str, int]]:
    """Return where the agencies are named, and by a label that stands for one, its number."""
    mentions: list[_Mention] = []
    agency_by_label = {}
    # The longest first: "Westfield Council Housing" is not "Westfield Council".
    for mention in sorted(_search(text, asked), key=lambda found: found.start - found.end):
        touched = [label for label in labels if _overlaps(mention, label)]
        if not touched or any(_overlaps(mention, earlier) for earlier in mentions):
            continue
        if any(label in fixed or not _holds(text, mention, label) for label in touched):
            continue  # It is a part of a longer name, or a person has said what to write.
        mentions.append(mention)
        # "Westfield" alone is a place, and its label stands for no agency in other sentences.
        marked = text[touched[0].start : touched[0].end]
        if _make_pattern(asked[mention.agency].name).fullmatch(marked):
            agency_by_label[touched[0].text] = mention.agency
    return mentions, agency_by_label


def _search(text: str, asked: Sequence[Agency]) -> Iterator[_Mention]:
    for number, agency in enumerate(asked):
        for found in _make_pattern(agency.name).finditer(text):
            yield _Mention(found.start(), found.end(), number)


def _make_pattern(name: str) -> re.Pattern[str]:
    """Return a pattern for a name within one cell or line, with or without its legal form."""
    name = _ARTICLE.sub("", " ".join(name.split()))
    short = _LEGAL_FORM.sub("", name)
    # "Westfield NHS Trust" without its legal form is a town.
    forms = [name, short] if " " in short else [name]
    spelt = "|".join("[ \xa0]+".join(map(_spell_word, form.split())) for form in forms)
    return re.compile(rf"(?i)(?<!\w)(?:the )?(?:{spelt})(?!\w)")


def _spell_word(word: str) -> str:
    if word.lower() in {"and", "&"}:
        return "(?:and|&)"
    return re.sub("['\u2019]", "['\u2019]?", re.escape(word))


def _overlaps(mention: _Mention, other: _Mention | Replacement) -> bool:
    return mention.start < other.end and other.start < mention.end


def _holds(text: str, mention: _Mention, label: Replacement) -> bool:
    """Return whether a label lies in a name. It may have taken in the "Two" before it."""
    taken_in = text[label.start : mention.start].strip().lower()
    return label.end <= mention.end and (not taken_in or bool(_DETERMINER.fullmatch(taken_in)))


def _write(text: str, mention: _Mention, words: AgencyWords, *, is_first: bool) -> Replacement:
    """Return the words for one mention, which agree with an article that the author wrote."""
    start, end = mention.start, mention.end
    before = _WORD_BEFORE.search(text, max(0, start - _REACH), start)
    word_before = before[1].lower() if before else ""
    if before and word_before in {"a", "an"}:
        return Replacement(before.start(), end, add_indefinite_article(words.noun))
    if before and word_before == "the":
        return Replacement(before.start(), end, f"the {words.noun}")
    if _ARTICLE.match(text[start:end]):
        return Replacement(start, end, f"the {words.noun}")
    if _DETERMINER.fullmatch(word_before):
        return Replacement(start, end, words.noun)
    if _PLURAL.match(text, end):
        return Replacement(start, end, f"the {words.noun}")
    # A second "a health service" would be read as another one.
    return Replacement(start, end, words.at_first if is_first else f"the {words.noun}")
