"""The quick ways to look through plain English find what the thorough ones find."""

import json
from random import Random

from hypothesis import given
from hypothesis import strategies as st

from services.redaction.proof.fold import Tokens, plain
from services.redaction.proof.pdfs.document import PdfBytes
from services.redaction.proof.planting import write_pdf
from services.redaction.proof.registered.matcher import Matcher
from services.redaction.proof.registered.needles import derive
from services.redaction.proof.registered.register import read_values
from services.redaction.proof.registered.search import View, search
from services.redaction.proof.views import bytes_views

REGISTER = {
    "entries": [
        {
            "kind": "person", "names": ["May Hope"], "dob": "2019-05-04",
            "phones": ["07700 900123"], "identifiers": [{"value": "999 000 0018"}],
        }
    ]
}  # fmt: skip
READY = Matcher(derive(read_values(json.dumps(REGISTER), None)))
OTHER_SCRIPT = "\u0436"  # one letter that has the whole text looked at the thorough way
PIECES = st.sampled_from(
    ["4", "05", "2019", "19", "May", "May 2019", "04/05/2019", "20190504", "999 000 0018", "9990",
     "000", "0018", "O", "l", "07700 900123", "077OO 9OOl23", " ", "/", "-", ".", "\n", "of", "x"]
)  # fmt: skip

BYTES = [
    b"Amelia",
    b"Okafor went home",
    b"414d454c4941",
    b"QW1lbGlh",
    b"\xe9",
    b"\xc3\xa9",
    b"\0",
    b"\xff",
    b" ",
    b"\n",
    b"\r\n",
    b"\t",
    b"4 1",
    b"+/",
    b"a",
    b"\x03",
    b"\xad",
]


@given(st.lists(PIECES, max_size=12).map("".join))
def test_numbers_and_days_are_found_alike_in_any_script(text):
    """A letter of another script at the end changes how a text is searched, not what is found."""
    other = f"{text} {OTHER_SCRIPT}"
    assert list(READY.digits(text)) == list(READY.digits(other))
    assert list(READY.days(text)) == list(READY.days(other))


@given(st.text(alphabet="aB1_ .\n\u00e9\u0130\u0436'", max_size=30))
def test_words_stand_where_they_are_said_to(text):
    """Each word of a text is what stands between its start and its end."""
    folded = plain(text)
    for token in Tokens(folded):
        written = folded[token.start : token.end]
        assert (token.word, token.capital) == (written.lower(), written[0].isupper())


def test_a_name_that_is_a_word_needs_its_capital():
    """In small letters it is a word wherever it stands; letters that grow change nothing."""
    found = {
        text: {needle.form for needle in search(READY, View("x", text))}
        for text in ("we hope so", "then Hope left", "\u0130 \u0436 then Hope left")
    }
    assert list(found.values()) == [set(), {"hope"}, {"hope"}]


def test_objects_that_differ_in_more_than_numbers_are_all_looked_at():
    """Of objects alike but for numbers one is enough; a name, a string or the mark sets apart."""
    bodies = [b"<< /A 1 >>", b"<< /A 22 >>", b"<< /B1 3 >>", b"<< /B2 3 >>", b"<< /A (1) >>"]
    assert len(PdfBytes(write_pdf(bodies, info=1)).bodies) == 4
    marked = [*bodies, b"<< /A\0\1|\1\0 5 >>"]
    assert len(PdfBytes(write_pdf(marked, info=1)).bodies) == 6


@given(st.lists(st.sampled_from(BYTES), max_size=20).map(b"".join))
def test_no_reading_of_bytes_is_lost_between_long_stretches(data):
    """What is looked for in long stretches only is all that stands in the bytes."""
    for slow, stretches in (
        (bytes_views._STRINGS, bytes_views._TEXT), (bytes_views._SURE, bytes_views._LINES),
        (bytes_views._LATIN, bytes_views._LATIN_TEXT),
        (bytes_views._DENSE_LATIN, bytes_views._LATIN_TEXT),
        (bytes_views._HEX, bytes_views._HEX_TEXT), (bytes_views._BASE64, bytes_views._DENSE_TEXT),
    ):  # fmt: skip
        assert slow.findall(stretches.of(data)) == slow.findall(data)


def test_a_large_coded_picture_has_the_same_views_as_a_small_one(monkeypatch):
    """Names in three encodings stand among random bytes, and at both ends."""
    noise = Random(7).randbytes(60_000)
    names = [name.encode(how) for name in ("Zoë Müller", "Ødegård") for how in ("utf-8", "latin-1")]
    data = noise.join(["Nguyễn".encode(), *names, b"Amelia Oyelaran"])
    quick = list(bytes_views.byte_views(data, "file"))
    monkeypatch.setattr(bytes_views, "_LARGE", len(data) + 1)
    assert quick == list(bytes_views.byte_views(data, "file"))
    assert "Nguyễn" in quick[0].text
