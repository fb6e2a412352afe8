"""Web addresses of the government's and the NHS's guidance, which forms send every reader to."""

import re

from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.places import TOWNS
from services.redaction.detectors.word_lists.word_names import WORD_NAMES
from services.redaction.domain.spans import Category, Span

# Not news, decisions or reports, which may be of one case; not a council's or a trust's own host.
_PAGE = re.compile(
    r"(?:https?://)?(?:www\.)?(?:gov|nhs)\.uk"
    r"(?:/(?:guidance/|government/collections/)?(?P<page>[a-z]+(?:-[a-z]+)*))?/?"
)
_RUNS_ON = re.compile(r"[.,;:!?)\]>]*(?:[^\s.,;:!?)\]>])")


def is_guidance_page(span: Span, text: str) -> bool:
    """Whether a web address is such a page, whole, and called by everyday words alone."""
    if span.entry or span.category is not Category.URL or _RUNS_ON.match(text, span.end):
        return False
    found = _PAGE.fullmatch(text, span.start, span.end)
    if found is None:
        return False
    said = found["page"].split("-") if found["page"] else []
    plain = all(ordinary(word) and word not in GIVEN_NAMES and word not in TOWNS for word in said)
    return plain and not (said and WORD_NAMES.issuperset(said))
