"""Where a name ends in a line of capitals, which gives a verb the look of a surname."""

import re
from collections.abc import Iterator, Sequence

from services.redaction.detectors.scoring.context import VERBS, is_deed
from services.redaction.detectors.scoring.known_names import is_listed_name, is_town
from services.redaction.detectors.word_lists.dictionary import is_regular_verb
from services.redaction.detectors.word_lists.function_words import (
    DETERMINERS,
    ENGLISH,
    PREPOSITIONS,
)
from services.redaction.domain.detection.overlap import PEOPLE, SURE, moved
from services.redaction.domain.spans import Span

_INFLECTED = re.compile(r"([A-Z]+(?:S|ED|ING)) ([A-Z]{2,})\b(?!:? \d)")  # not "DOB 1/2/90"
_SHORTEST = 8  # letters; many shorter forms are surnames that no list has: Keeling, Squires


def is_shouted_verb(text: str, start: int) -> bool:
    """Return whether the word that starts here is the verb of "SIOBHAN RETRACTS ALLEGATION".

    It needs an object, which the surnames of "CHARTERS WAS THERE" and "SHILLING OF LEEDS" lack.
    """
    found = _INFLECTED.match(text, start)
    if found is None or len(found[1]) < _SHORTEST:
        return False
    word, following = found[1].lower(), found[2].lower()
    is_link = following in ENGLISH or following in PREPOSITIONS
    has_object = following in DETERMINERS or not (
        is_link or following in VERBS or is_deed(following)
    )
    return has_object and is_regular_verb(word) and not (is_listed_name(word) or is_town(word))


def drop_shouted_verbs(text: str, spans: Sequence[Span]) -> Iterator[Span]:
    """Yield the spans, without such a verb at the head of a guess that follows somebody's name."""
    name_ends = {span.end for span in spans if span.category in PEOPLE and span.confidence >= SURE}
    for span in spans:
        is_guess = span.category in PEOPLE and span.detector != "register"
        follows_name = is_guess and span.start - 1 in name_ends and text[span.start - 1] == " "
        if not follows_name or not is_shouted_verb(text, span.start):
            yield span
        elif (gap := text.find(" ", span.start, span.end)) >= 0:
            yield moved(span, gap + 1, span.end)
