"""A second look: names that the text has shown once, at their other mentions.

"Ms Verity Stone" and the sender of a message are surely somebody. Where such a name is also a word,
each later "Stone" or "stone" is read from what stands beside it, as a registered name is.
"""

import re
from collections.abc import Iterable, Iterator

from services.redaction.detectors.entities.runs import LINKING, NAME, Memory
from services.redaction.detectors.scoring.context import judge
from services.redaction.detectors.scoring.vocabulary import PLURAL_TITLES, ordinary, wordy
from services.redaction.detectors.text.multisearch import occurrences
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.word_names import WORD_NAMES
from services.redaction.domain.spans import Category, Reason, Span

_DOUBT = 0.35  # where it may be the word as well
_LETTERED = re.compile(r"(?<![A-Za-z/])(?:[A-Z](?:\. ?| )){1,2}$")  # "S. Kettle"
_FAMILY = re.compile(r"s(?![\w-]| [A-Z])")  # "the Blacks"
_HYPHENED = re.compile(r"-[a-z]")
_NAMES = WORD_NAMES | GIVEN_NAMES
_WORD = re.compile(r"[A-Za-z]{3,}")


def heard(text: str, memory: Memory, speakers: Iterable[Span]) -> None:
    """Remembers who speaks in a chat, and whose whole name a list or a signature holds."""
    for span in speakers:
        named = _WORD.findall(text, span.start, span.end)
        for word in named:
            low = word.lower()
            if low in LINKING:
                continue
            if len(named) == 1 or low in _NAMES or not ordinary(low):
                memory.titled.setdefault(low, Category.PERSON)
            elif word == named[-1]:  # "Siobhan Kettle": known with its capital only
                memory.titled.setdefault(word, Category.PERSON)


def named_again(text: str, memory: Memory) -> Iterator[Span]:
    """Names met with a title, beside another name or as a sender, and now alone."""
    met = {low: kind for low, kind in memory.titled.items() if low.lower() not in PLURAL_TITLES}
    names = {low.title(): kind for low, kind in met.items()}
    names |= {low: kind for low, kind in met.items() if low in memory.small}
    for start, end, word in occurrences(text, names):
        if text.endswith("the ", 0, start) and _FAMILY.match(text, end):
            yield Span(start, end + 1, Category.PERSON, "Person", Reason.THIRD_PARTY, NAME, _DOUBT)
        if (
            text[start - 1 : start].isalnum()
            or text[end : end + 1].isalnum()
            or _HYPHENED.match(text, end)
        ):
            continue
        low = word.lower()
        sure = judge(text, start, end, low, 0.6, wordy=wordy(low))
        if sure >= _DOUBT and not memory.public.holds(start):
            reason = Reason.STAFF if names[word] is Category.STAFF else Reason.THIRD_PARTY
            lead = word != low and _LETTERED.search(text, max(0, start - 6), start)
            first = lead.start() if lead else start
            yield Span(first, end, names[word], "Person", reason, NAME, sure)


def recalled(memory: Memory) -> Iterator[Span]:
    """Words seen alone, judged by what the whole text showed about them."""
    counts: dict[str, int] = {}
    for token, _, _, _ in memory.loose:
        counts[token.low] = counts.get(token.low, 0) + 1
    for token, sure, category, label in memory.loose:
        if known := memory.people.get(token.low):
            kind = Category.STAFF if known is Category.STAFF else Category.PERSON
            reason = Reason.STAFF if kind is Category.STAFF else Reason.THIRD_PARTY
            yield Span(token.start, token.end, kind, "Person", reason, NAME, max(sure, 0.75))
        elif token.low in memory.places:
            yield Span(
                token.start,
                token.end,
                Category.PLACE,
                "Place",
                Reason.QUASI_ID,
                NAME,
                max(sure, 0.55),
            )
        else:
            again = max(sure, 0.4) if counts[token.low] > 1 else sure
            shown = label or ("Place" if category is Category.PLACE else "Person")
            reason = Reason.QUASI_ID if category is Category.PLACE else Reason.THIRD_PARTY
            yield Span(token.start, token.end, category, shown, reason, NAME, again)
