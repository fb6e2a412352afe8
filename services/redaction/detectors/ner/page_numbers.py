"""A footer's "Page 2" is no part of the name before it, though Page is a surname too."""

import re
from collections.abc import Iterator, Sequence

from services.redaction.detectors.ner.words import is_given_name, is_role
from services.redaction.domain.detection.overlap import DROP_BELOW, PEOPLE, moved
from services.redaction.domain.ranges import Covered
from services.redaction.domain.spans import Span
from shared.text.folding import fold_word

_FOOTER = re.compile(
    r"\b(?P<given>\w{2,}) (?P<surname>\w{2,})[ \t]+(?P<page>Page) \d{1,3}(?: of \d+\b| *$)",
    re.MULTILINE,
)


def spare_page_numbers(text: str, spans: Sequence[Span]) -> Iterator[Span]:
    """Yield the spans without such a word after a whole name. "Mary Jane Page 8" may be hers."""
    people = [span for span in spans if span.category in PEOPLE and span.confidence >= DROP_BELOW]
    named = Covered(span[:2] for span in people)
    name_ends = {
        footer.end("page"): footer.end("surname")
        for footer in (_FOOTER.finditer(text) if "Page " in text else ())
        if _follows_whole_name(footer, named)
    }
    for span in spans:
        if span.end not in name_ends or span.category not in PEOPLE or span.detector == "register":
            yield span
        elif span.start < name_ends[span.end]:
            yield moved(span, span.start, name_ends[span.end])


def _follows_whole_name(footer: re.Match[str], named: Covered) -> bool:
    is_name = named.holds(*footer.span("given")) and named.holds(*footer.span("surname"))
    given, surname = fold_word(footer["given"]), fold_word(footer["surname"])
    return is_name and not is_role(given) and not is_given_name(surname)
