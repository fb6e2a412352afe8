"""Where one guessed name ends and the next begins: two names are two people.

Rules and models read "Amy & Tom" or a line of a list as one name. It is cut, and loses nothing but
a title that they share.
"""

import re
from collections.abc import Iterable, Iterator

from services.redaction.detectors.entities.posts import find_role
from services.redaction.detectors.ner.words import is_given_name
from services.redaction.detectors.scoring.names import TITLES
from services.redaction.detectors.scoring.vocabulary import PLURAL_TITLES
from services.redaction.domain.detection.overlap import PEOPLE, moved
from services.redaction.domain.names.person_names import PARTICLES
from services.redaction.domain.spans import Category, Reason, Span
from shared.text.folding import fold_word

_WORD = re.compile(r"[^\s,&]+")
_GOES_ON = re.compile(r", \w| and | & ", re.IGNORECASE)
_LETTERS = r"(?:[BM]Sc|[BM]Ed|PhD|[CMO]BE|PGCE|NPQH|\(Hons\))"
# "BA" and "MA" are surnames too, so they count only before other letters.
_QUALIFICATIONS = re.compile(rf"(?<=[a-z])(?:(?:,? [BM]A)*,? {_LETTERS})+(?!\w)")
_WHOLE = 2  # words of a name with its surname


def split_names(text: str, spans: Iterable[Span]) -> Iterator[Span]:
    """The spans; one that holds several unregistered people is cut into one for each."""
    for guess in spans:
        span = _drop_qualifications(text, guess)
        names = list(_list_names(text, span)) if span.category in PEOPLE and not span.entry else []
        if names in ([], [span[:2]]):
            yield span
            continue
        for start, end in names:
            name = moved(span, start, end)
            if role := find_role(text, start, end):
                yield name._replace(category=Category.STAFF, label=role, reason=Reason.STAFF)
            elif span.category is Category.STAFF:
                yield name._replace(
                    category=Category.PERSON, label="Person", reason=Reason.THIRD_PARTY
                )
            else:
                yield name


def _drop_qualifications(text: str, span: Span) -> Span:
    """Return a guessed name without the letters after it, which would make it another person's."""
    if span.category not in PEOPLE or span.entry:
        return span
    letters = _QUALIFICATIONS.search(text, span.start, span.end + len(" (Hons)"))
    if letters is None or letters.start() >= span.end or letters.end() < span.end:
        return span
    return moved(span, span.start, letters.start())


def _list_names(text: str, span: Span) -> Iterator[tuple[int, int]]:
    found = _WORD.finditer(text, span.start, span.end)
    words = [(*one.span(), fold_word(one[0]).rstrip(".")) for one in found]
    if words[1:] and words[0][2] in PLURAL_TITLES:
        del words[0]
        span = moved(span, words[0][0], span.end)
    lows = [low for *_, low in words]
    listed = text.count(",", span.start, span.end) > 1
    start, first = span.start, 0
    for at in range(1, len(words)):
        gap = text[words[at - 1][1] : words[at][0]]
        left = [low for low in lows[max(first, at - 4) : at] if low not in TITLES]
        right = lows[at : at + 3]
        if "," in gap:
            goes_on = _GOES_ON.match(text, words[at][1]) is not None
            apart = listed or _ends_at_comma(lows[first], left, right, goes_on=goes_on)
        else:
            apart = "&" in gap or _are_whole(left, right, broken="\n" in gap)
        if apart and left and len(left[-1]) + len(left) > _WHOLE:  # not "J & K Platt"
            yield start, words[at - 1][1]
            start, first = words[at][0], at
    yield start, span.end


def _ends_at_comma(first: str, left: list[str], right: list[str], *, goes_on: bool) -> bool:
    """Whether it is no name that is written surname first, as "Garcia Lopez, Maria" is."""
    if len(right[0]) == 1 and not right[1:]:
        return False
    if len(left) < _WHOLE:
        return goes_on and is_given_name(first) and is_given_name(right[0])
    surname_follows = len(right) >= _WHOLE and len(right[1]) > 1 and not is_given_name(right[1])
    led = first in TITLES or (len(first) == 1 and first not in PARTICLES)
    # Many a surname is a first name too: "Lisa Adams, Omar Latif".
    is_two_names = is_given_name(first) and len(right) >= _WHOLE and len(right[1]) > 1
    return surname_follows or led or is_two_names or (goes_on and is_given_name(first))


def _are_whole(left: list[str], right: list[str], *, broken: bool) -> bool:
    """Whether a name with its surname ends, and another begins."""
    if min(len(left), len(right)) < _WHOLE or not PARTICLES.isdisjoint((left[-1], right[0])):
        return False
    if not (is_given_name(left[0]) and is_given_name(right[0])):
        return False
    return broken or (len(left[-1]) > 1 and not is_given_name(left[-1]))
