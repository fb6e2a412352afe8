"""Case systems export their notes with the entities of a web page."""

import io

import pytest
from openpyxl import Workbook

from services.redaction.readers.text.entities import read_entities

EXPORTED = "Si&acirc;n O&#39;Brien&rsquo;s was &gt;39&deg;C &amp; paid &pound;4 to Ren&#xE9;e"
MEANT = "Si\u00e2n O'Brien\u2019s was >39\u00b0C & paid \u00a34 to Ren\u00e9e"


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["csv", "xlsx"])
def test_entities_in_a_cell_are_read_as_their_characters(read, kind):
    """Else they cut a name into pieces, and are taken for names themselves."""
    rows = [("Date", "Note"), ("03/03/2025", f"Mr&nbsp;Hall: {EXPORTED}"), ("04/03/2025", "None")]
    data = "\r\n".join(f'{day},"{note}"' for day, note in rows).encode()
    if kind == "xlsx":
        book = Workbook()
        for row in rows:
            book.active.append(row)
        book.save(saved := io.BytesIO())
        data = saved.getvalue()
    assert f"Mr Hall: {MEANT}" in read(data).reading.text.replace("\u00a0", " ")


def test_an_entity_that_was_escaped_again_is_read_too():
    """Each system that a note passes through may escape it."""
    exported = "O&amp;#39;Brien, Si&amp;amp;acirc;n, S&amp;LT; R&amp;amp;D"
    assert read_entities(exported) == "O'Brien, Si\u00e2n, S&LT; R&D"


@pytest.mark.parametrize(
    "typed",
    [
        "R&D; see notes", "https://example.org/?id=4&copy=1&reg=2&not=3", "S&LT; OT", "A&E;",
        "email&phone; no reply", "quiet&shy; eats well", "cut&copy;", "&notes;", "Flat 2&#3;",
        "&#64982;", "&#99999999;", "&#x110000;",
    ],
)  # fmt: skip
def test_what_only_looks_like_an_entity_stays_as_it_is(typed):
    """A guess never rewords anything."""
    assert read_entities(typed) == typed
