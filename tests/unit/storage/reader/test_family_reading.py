"""What a relative is told around a document: the brackets, the next one, where to find support."""

import lxml.html
import pytest

from services.redaction.domain.withholding.withheld import REASONS
from tests.builders.storage.reader import Recipient, edition_of, site  # noqa: F401
from tests.plain_words import jargon_in, said

pytestmark = pytest.mark.slow


def read_part(page: str, path: str) -> str:
    """The words of one element of a page."""
    [found] = lxml.html.fromstring(page).xpath(path)
    return " ".join(found.text_content().split())


def test_a_relative_is_told_about_brackets_the_next_document_and_support(site):  # noqa: F811
    """In the same words whether or not anything is withheld; a reviewer is told none of it."""
    father, reviewer = Recipient(site, "per-father"), Recipient(site, "per-reviewer")
    later = site.room.edition(
        "ed-3", "FAMILY:Father", document="doc-2", data=edition_of("[Withheld] She left.")
    )
    site.room.hear("edition.proved", **later)
    site.room.hear(
        "document.named", document="doc-2", reference="P-01", purpose="police", audience=""
    )
    first = father.browser.get(f"{father.document}?page=3").text
    link = lxml.html.fromstring(first).xpath("//*[@data-end][not(@hidden)]//a/@href")[0]
    last = father.browser.get(link).text
    assert "the next one is: P-01" in read_part(first, "//*[@data-end]")
    assert "the last one on your list" in read_part(last, "//*[@data-end]")
    pages = (first, last, father.browser.get(father.bundle).text)
    [told] = {read_part(one, "//*[@id='brackets']") for one in pages}
    for words in ("[Withheld] means", "[Person 1]", "Dates and ages", "Write to your contact"):
        assert words in told
    assert [one for one in REASONS.values() if one.lower() in told.lower()] == []
    for page in pages:
        assert "Samaritans, 116 123" in said(page)
        assert jargon_in(page) == []
    assert "Samaritans" not in reviewer.browser.get(reviewer.document).text
