"""The verifier finds a registered number or code however it is written, and not by chance."""

import json

import pytest

from services.redaction.proof.planting import write_pdf
from services.redaction.proof.registered.needles import derive
from services.redaction.proof.registered.register import read_values
from services.redaction.proof.registered.search import View, made_ready, search
from services.redaction.proof.views.looking import look
from tests.builders import files
from tests.builders.detectors.written_numbers import (
    BY_CHANCE,
    POSTCODES,
    SHORT,
    register_with,
    written_numbers,
)


def found(register: str, content: str | bytes, audience: str | None = None) -> set[str]:
    """The forms found in any view of a file."""
    ready = made_ready(derive(read_values(register, audience)))
    views = look("file", content.encode() if isinstance(content, str) else content)
    return {one.form for view in views if isinstance(view, View) for one in search(ready, view)}


def pdf(content: bytes = b"", info: bytes = b"", xmp: bytes = b"") -> bytes:
    """One page with this content stream, document information and XMP."""

    def stream(data: bytes, entries: bytes = b"") -> bytes:
        return b"<< %b /Length %d >>\nstream\n%b\nendstream" % (entries, len(data), data)

    bodies = [
        b"<< /Type /Catalog /Pages 2 0 R /Metadata 6 0 R >>",
        b"<< /Type /Pages /Kids [3 0 R] /Count 1 >>",
        b"<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Contents 4 0 R >>",
        stream(content),
        b"<< /Producer (x) %b >>" % info,
        stream(b"<x>%b</x>" % xmp, b"/Type /Metadata"),
    ]
    return write_pdf(bodies, info=5)


@pytest.mark.parametrize("seed", range(3))
def test_a_value_by_itself_in_a_file_is_found(seed: int):
    """Whatever the kind of value, its grouping and its ends."""
    for register, text, _, _ in written_numbers(seed, 150):
        assert found(register, text), text


@pytest.mark.parametrize(("value", "written"), SHORT)
def test_a_short_value_is_found_grouped_or_joined(value: str, written: str):
    """In plain text and in the text of an office file."""
    register = register_with("identifiers", value)
    assert found(register, f"It was {written} then.")
    assert found(register, files.docx(files.paragraph(written)))


@pytest.mark.parametrize("written", POSTCODES)
def test_a_postcode_is_found_in_any_groups(written: str):
    """Also where its first half was let stand as a label."""
    assert found(register_with("addresses", "HX3 7QP"), f"It was {written} then.")


@pytest.mark.parametrize(("key", "value", "text"), BY_CHANCE)
def test_a_piece_of_a_word_date_or_long_number_is_not_the_value(key: str, value: str, text: str):
    """Nothing is found."""
    assert not found(register_with(key, value), text)


@pytest.mark.parametrize(
    "content",
    [
        pdf(b"10.482913 20.1482913 m 482.913 48 l 2913 4471 l S"),
        pdf(info=b"/CreationDate (D:20482913447100)"),
        pdf(xmp=b"<a id='uuid:9f3cab482913e07d4471' n='4471' m='48 29 13'/>"),
        files.zip_of({"a.xml": '<?xml version="1.0"?><row r="4471"/><c s="48" t="29" u="13"/>'}),
        "[Day 0 - 48] 2913",
    ],
    ids=["coordinates", "time-stamp", "ids", "row-numbers", "label"],
)
def test_a_format_s_own_numbers_do_not_stop_a_clean_file(content: bytes | str):
    """Nobody could take them out."""
    assert not found(register_with("identifiers", "482913", "4471"), content)


@pytest.mark.parametrize(
    "content",
    [
        pdf(b"482913 0 m"),
        pdf(b"1.9990000018 0 m"),
        pdf(info=b"/Title (48 29 13a)"),
        pdf(xmp=b"<title>48 29 13</title>"),
        pdf() + b"% 482,913.00\n",
        files.zip_of({"a.xml": '<?xml version="1.0"?><pic descr="collar 4,471"/>'}),
    ],
    ids=["operand", "long-in-a-coordinate", "title", "xmp", "comment", "caption"],
)
def test_a_value_among_a_format_s_own_numbers_is_still_found(content: bytes):
    """Whole, too long for chance, or in a place for words."""
    assert found(register_with("identifiers", "482913", "4471", "999 000 0018"), content)


def test_a_reader_s_own_postcode_may_hold_another_s():
    """The mother reads SE1 4AB, and not the child's E1 4AB."""
    register = json.loads(register_with("addresses", "E1 4AB"))
    register["entries"].append({"addresses": ["SE1 4AB"], "keep_for": ["FAMILY:Mother"]})
    assert not found(json.dumps(register), "At SE1 4AB.", "FAMILY:Mother")
    assert found(json.dumps(register), "At SE1 4AB and E1 4AB2.", "FAMILY:Mother")
