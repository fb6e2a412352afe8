"""What a guessed name is called: "Person" only where something shows that it is somebody.

A word that is only unknown may be a town, a firm or a system. It is taken out as a "Name".
"""

from collections.abc import Collection, Iterable, Sequence

from services.redaction.detectors.model import detector as learned
from services.redaction.detectors.ner.scores import BELIEVED, DOUBTED, Scores
from services.redaction.detectors.ner.words import is_cued, is_given_name, is_role, is_town
from services.redaction.domain.detection.overlap import DROP_BELOW, PEOPLE
from services.redaction.domain.spans import Category, Reason, Span
from shared.text.folding import fold_word
from shared.text.words import LETTER_WORD

_UNCUED = frozenset((learned.NAME, "recalled", "placed_names", "named_again"))
"""The rules that need no title, kinship term or given name."""


def label_guesses(
    text: str, spans: Sequence[Span], found: Iterable[Span], scores: Scores | None
) -> list[Span]:
    """The same ranges; a "Person" whom nothing shows to be one is a "Place" or a "Name".

    ``found`` is all that the rules proposed, also what lost to one of the spans.
    """
    shown = (
        s
        for s in found
        if s.category in PEOPLE and s.rule not in _UNCUED and s.confidence >= DROP_BELOW
    )
    places = {
        fold_word(text[one.start : one.end])
        for one in spans
        if one.category is Category.PLACE and one.confidence >= DROP_BELOW
    }
    people = {fold_word(word) for one in shown for word in LETTER_WORD.findall(text, *one[:2])}

    def is_bare(span: Span) -> bool:
        guessed = span.label == "Person" and span.rule in _UNCUED and not span.entry
        return guessed and people.isdisjoint(map(fold_word, LETTER_WORD.findall(text, *span[:2])))

    return [_label_guess(text, one, scores, places) if is_bare(one) else one for one in spans]


def _label_guess(text: str, span: Span, scores: Scores | None, places: Collection[str]) -> Span:
    words = [fold_word(word) for word in LETTER_WORD.findall(text, span.start, span.end)]
    said = scores.find_best(span.start, span.end) if scores else None
    if not words or any(is_given_name(low) or is_role(low) or len(low) == 1 for low in words):
        return span
    if said and said.person >= BELIEVED and " ".join(words) not in places:
        return span
    if not (said and said.place >= BELIEVED) and is_cued(text, span.start, span.end):
        return span if " ".join(words) not in places else span._replace(label="Name")
    if all(map(is_town, words)) and not (said and said.person >= DOUBTED):
        return span._replace(category=Category.PLACE, label="Place", reason=Reason.QUASI_ID)
    whole = len(words) > 1 and (said is None or said.person >= DOUBTED or said.named < BELIEVED)
    return span if whole else span._replace(label="Name")
