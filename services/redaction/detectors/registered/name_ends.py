"""Ends a registered person's full name before the label or sentence that follows it.

The rules read a run of capitals as one name, and would make a stranger of "Amelia Okafor Date".
A word that may be one more surname is left in the run, and goes with it.
"""

import re
from collections.abc import Iterable, Iterator, Sequence

from services.redaction.detectors.entities.runs import head
from services.redaction.detectors.registered.naming import NAME
from services.redaction.detectors.scoring.context import VERBS
from services.redaction.detectors.scoring.function_names import FUNCTION_WORDS
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.word_lists import cues
from services.redaction.detectors.word_lists.care_words import CARE_WORDS
from services.redaction.detectors.word_lists.form_words import FORM_WORDS
from services.redaction.detectors.word_lists.function_words import ENGLISH
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.heads import FIELDS
from services.redaction.detectors.word_lists.word_names import CARRY_ON, WORD_NAMES
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.spans import Span

_FULL = 0.95  # how sure the register is of two parts of a name
_NEXT = re.compile(r" ([A-Z][A-Za-z]+)(?![\w'-])(?= (\w+)|)")
_OPENING = re.compile(r"(?<![^\t\n])([A-Z][a-z]+) \Z")
_LONGEST_WORD = 20
_BARE_LABEL = re.compile(r"(?: of [a-z]+)?:")
_LABEL = re.compile(r"(?: (?:of|at|in|by|to|for) \w+| [a-z]+)? ?:| (?:of|for) [a-z]")
_LONG_LABEL = re.compile(r"(?:[ /][A-Za-z.()]+){0,3} ?:| of (?:[a-z]|Birth)| O[fF] ")
_FIELD = re.compile(r"(?i)(?:\b(?P<subject>re|subject)|[a-z)]):\s+\Z")
_OF_FORMS = CARE_WORDS | FIELDS | FORM_WORDS
_NAMES_AND_LABELS = CARE_WORDS | FIELDS | CARRY_ON


def close_full_names(text: str, registered: Iterable[Span]) -> str:
    """The text with a line break for the space after each name that something else follows."""
    ends = set()
    for name, word in _find_next_words(text, registered):
        field = _FIELD.search(text, max(0, name.start - 12), name.start)
        in_field = bool(field and not field["subject"])
        if field and field["subject"] and text.startswith(":", word.end()):
            continue
        second = _NEXT.match(text, word.end())
        # "Date of birth" is a whole label, so a word before it belongs to the name.
        for one in (second,) if second and second[2] == "of" else (word, second):
            if one and _begins_anew(one, in_field=in_field):
                ends.add(one.start())
                break
    cuts = sorted(ends)
    pieces = zip([-1, *cuts], [*cuts, len(text)], strict=True)
    return "\n".join(text[start + 1 : end] for start, end in pieces) if cuts else text


def lower_opening_words(text: str, registered: Iterable[Span]) -> str:
    """The text without the capital of an everyday word that opens a cell before a full name.

    "Visit Amelia Okafor" beside "Named nurse" is an action, and no nurse of three names.
    """
    pieces, done = [], 0
    for start in sorted({span.start for span in registered if _is_full_name(span)}):
        word = _OPENING.search(text, max(done, start - _LONGEST_WORD), start)
        if word and _is_plain(low := word[1].lower()) and low not in cues.TITLES:
            pieces += [text[done : word.start(1)], low]
            done = word.end(1)
    return "".join([*pieces, text[done:]]) if pieces else text


def _is_full_name(span: Span) -> bool:
    return span.confidence >= _FULL and span.detector == NAME and span.category in PEOPLE


def _find_next_words(text: str, spans: Iterable[Span]) -> Iterator[tuple[Span, re.Match[str]]]:
    for span in spans:
        if _is_full_name(span) and (word := _NEXT.match(text, span.end)):
            yield span, word


def _is_plain(word: str) -> bool:
    return ordinary(word) and word not in WORD_NAMES and word not in GIVEN_NAMES


def _begins_anew(word: re.Match[str], *, in_field: bool) -> bool:
    low, then, text = word[1].lower(), word[2] or "", word.string
    if low in FUNCTION_WORDS or low in ENGLISH:
        return word[1].istitle() and then.islower() and then not in VERBS
    of_forms = _is_plain(low) and low in _OF_FORMS and (in_field or not head(low))
    if of_forms and then not in cues.SPEAKS and _LONG_LABEL.match(text, word.end()):
        return True
    if not in_field or then in VERBS or low in GIVEN_NAMES:
        return False
    label = _LABEL if _is_plain(low) or low in CARRY_ON else _BARE_LABEL
    return (_is_plain(low) or low in _NAMES_AND_LABELS) and bool(label.match(text, word.end()))


def drop_borrowed_surnames(text: str, spans: Sequence[Span]) -> list[Span]:
    """Return the spans without a surname and small initial where that surname ends another name.

    In "Gemma Whitaker s/b GP" the surname is Gemma's, so the "s" is nobody's initial.
    """
    people = [span for span in spans if span.detector == "register" and span.category in PEOPLE]
    whole_names = {span.end: span for span in people if " " in text[span.start : span.end]}
    borrowed = set()
    for span in people:
        surname, _, initial = text[span.start : span.end].rpartition(" ")
        owner = whole_names.get(span.start + len(surname))
        is_small_initial = len(initial) == 1 and initial.islower() and surname[:1].isupper()
        if is_small_initial and owner and owner.start < span.start:
            borrowed.add(span)
    return [span for span in spans if span not in borrowed] if borrowed else list(spans)
