"""A register typed the way people type: every value in it is sought, by detection and verifier."""

import json

import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.redaction.detectors.base import detect
from services.redaction.detectors.registered.matcher import REGISTERED
from services.redaction.domain.register.entries import Entry, Register, dump_register, load_register
from services.redaction.proof.registered.register import read_values

FIELDS = ("names", "addresses", "phones", "emails", "handles", "identifiers")
TYPED = [
    ("names", "Amelia (Bunny) Okafor", ["Amelia Okafor", "Bunny"]),
    ("names", 'Amelia "Little Bean" Okafor', ["Amelia Okafor", "Little Bean"]),
    ("names", "Amelia 'Bunty' Okafor", ["Amelia Okafor", "Bunty"]),
    ("names", "Sarah Jones (née Young)", ["Sarah Jones", "Sarah Young"]),
    ("names", "Sarah Ann Jones nee Price", ["Sarah Ann Jones", "Sarah Ann Price"]),
    ("names", "JONES, Sarah (formerly Price)", ["JONES, Sarah", "Sarah Price"]),
    ("names", "Sarah Jones (Young)", ["Sarah Jones", "Young"]),
    ("names", "Dean Holt aka Deano, Holty", ["Dean Holt", "Deano", "Holty"]),
    ("names", "Dean Holt, also known as Dean Marsh", ["Dean Holt", "Dean Marsh"]),
    ("names", "Sarah Jones/Price", ["Sarah Jones", "Price"]),
    ("names", "Sarah Jones; Sal", ["Sarah Jones", "Sal"]),
    ("names", "Tom Okafor (deceased)", ["Tom Okafor"]),
    ("names", "Tom Okafor (died May 2023)", ["Tom Okafor"]),
    ("names", "Sarah Jones (Amelia's mum)", ["Sarah Jones"]),
    ("names", "Sarah Jones - mother of Amelia", ["Sarah Jones"]),
    ("names", "Amelia Okafor (Millie at school)", ["Amelia Okafor", "Millie"]),
    ("names", "Amelia Okafor (Baby Bear)", ["Amelia Okafor", "Baby Bear"]),
    ("addresses", "14 Larch Grove (until June 2023), Elland", ["14 Larch Grove, Elland"]),
    ("addresses", "Dad's: 2 Mill Lane, Elland", ["2 Mill Lane, Elland"]),
    ("addresses", "14 Larch Grove Elland HX5 0AA", ["14 Larch Grove, Elland HX5 0AA"]),
    ("addresses", "3 Manor Court Farm Rd Elland", ["3 Manor Court Farm Rd, Elland"]),
    ("addresses", "2 Mill Lane (The Hollies)", ["2 Mill Lane", "The Hollies"]),
    ("phones", "07700 900417 (until 2023)", ["07700 900417"]),
    ("phones", "07700 900417 (2019-2023)", ["07700 900417"]),
    ("phones", "07700 900417 from 01.02.2023", ["07700 900417"]),
    ("phones", "Home (01484) 496000 ext 21", ["(01484) 496000"]),
    ("phones", "07700 900417 / 07700 900418", ["07700 900417", "07700 900418"]),
    ("phones", "07700900417 07700900418", ["07700900417", "07700900418"]),
    ("emails", "Sarah <s.j@example.org>; sal@example.com.", ["s.j@example.org", "sal@example.com"]),
    ("handles", "Instagram: @bean_04", ["@bean_04"]),
    ("handles", "bean04 (Snapchat), xXbeanXx (Roblox)", ["bean04", "xXbeanXx"]),
    ("handles", "https://example.com/bean.04/", ["https://example.com/bean.04/", "bean.04"]),
    ("identifiers", "482913 (Mosaic)", ["482913"]),
    ("identifiers", "482913 (was P55102 until 2021)", ["482913", "P55102"]),
    ("addresses", "The Hollies: 2 Mill Lane", ["2 Mill Lane", "The Hollies"]),
    ("identifiers", "RX12345, RY67890", ["RX12345", "RY67890"]),
]
PLAIN = [
    ("names", name)
    for name in (
        "Okafor, Amelia Rose", "Sarah Nee", "Aka Koffi", "Nor Alias Omar", "Ravi s/o Kumar",
        "Or Cohen", "D'Arcy O'Neill", "Sa'id 'Abd Allah", "Anne-Marie Smith-Jones", "Baby Warsame",
    )
] + [
    ("addresses", "12 Mill Lane End, Elland"), ("addresses", "1 St John's Road HX5 0AA"),
    ("addresses", "12 Lane Head Farm, Elland"), ("phones", "+44 (0)7700 900417"),
    ("phones", "(020) 7946 0018"), ("phones", "496000"), ("phones", "+48 22 123 45 67"),
    ("emails", "o'neill+x@example.org"), ("handles", "Big Bean 04"),
    ("identifiers", "1234 / 2023"), ("identifiers", "19/123456A"), ("identifiers", "999 000 0018"),
]  # fmt: skip


def register_of(field: str, line: str, kind: str = "person") -> Register:
    """A register with one entry that has one line."""
    value = {"type": "case", "value": line} if field == "identifiers" else line
    return load_register(json.dumps({"entries": [{"label": "X1", "kind": kind, field: [value]}]}))


def values(entry: Entry, field: str) -> list[str]:
    """The texts of one field."""
    return [getattr(one, "value", one) for one in getattr(entry, field)]


@pytest.mark.parametrize(("field", "line", "meant"), TYPED)
def test_a_line_is_taken_apart_and_each_value_sought(field: str, line: str, meant: list[str]):
    """The register alone finds each, and the verifier is told of the same."""
    register = register_of(field, line)
    assert values(register.entries[0], field) == meant
    assert [one.text for one in read_values(dump_register(register), None).hidden] == meant
    for value in meant:
        text = f"We asked {value} about it."
        spans = detect(text, register, (REGISTERED,))
        hidden = {at for span in spans for at in range(span.start, span.end)}
        assert [c for at, c in enumerate(value, 9) if c.isalnum() and at not in hidden] == []


@pytest.mark.parametrize(("field", "line"), PLAIN)
def test_a_plain_value_stays_as_it_is(field: str, line: str):
    """Also one that looks as if it held a remark or two values."""
    assert values(register_of(field, line).entries[0], field) == [line]


@pytest.mark.parametrize(
    ("line", "more"),
    [
        ("Oak Academy (formerly Mill Lane School)", ["Oak Academy", "Mill Lane School"]),
        ("St Anne's (C of E) Primary", ["St Anne's Primary"]),
        ("Head Start and Friends", []),
    ],
)
def test_the_name_of_a_body_is_kept_whole_too(line: str, more: list[str]):
    """Brackets may be part of it."""
    assert register_of("names", line, "school").entries[0].names == (line, *more)


def test_a_number_among_words_is_sought_by_itself_too():
    """The words may be part of it, or not."""
    entry = register_of("identifiers", "ref. 482913, old system").entries[0]
    assert values(entry, "identifiers") == ["ref. 482913, old system", "482913"]


PIECES = sorted({word for _, line, _ in TYPED for word in line.split()} | set("()[]\"',;:/-"))


@given(
    st.sampled_from(FIELDS),
    st.lists(st.sampled_from(PIECES), min_size=1, max_size=9),
    st.sampled_from([" ", ""]),
    st.sampled_from(["person", "school"]),
)
def test_any_line_gives_a_value_and_reads_the_same_again(
    field: str, pieces: list[str], gap: str, kind: str
):
    """What was saved is what is sought at every later reading."""
    register = register_of(field, gap.join(pieces), kind)
    assert values(register.entries[0], field)
    assert load_register(dump_register(register)) == register
