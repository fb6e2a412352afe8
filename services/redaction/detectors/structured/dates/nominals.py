"""A person as the Police National Computer is asked for one: surname/forename/date of birth."""

import re
from collections.abc import Iterable, Iterator

from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.domain.spans import Category, Span

NOMINAL = re.compile(r"([A-Z'-]{2,})/([A-Z-]{2,})/([0-3]\d[01]\d(?:19|20)\d\d)")


def split_nominals(text: str, spans: Iterable[Span]) -> Iterator[Span]:
    """The spans, with a name and a date of birth in place of each such reference."""
    for span in spans:
        is_number = span.category is Category.CASE_NUMBER and not span.entry
        found = is_number and NOMINAL.fullmatch(text, span.start, span.end)
        if found and found[2].lower() in GIVEN_NAMES:
            for start, end in map(found.span, (1, 2)):
                yield span._replace(start=start, end=end, category=Category.PERSON, label="Person")
            yield span._replace(
                start=found.start(3), category=Category.DATE_OF_BIRTH, label="date of birth"
            )
        else:
            yield span
