"""Values are found where ligatures or a link's escapes stand for some of their characters."""

import json

import pytest

from services.redaction.proof import verify_files
from services.redaction.proof.registered.kept import Kept
from tests.builders.ligatures import PRINTED, make_ligature_pdf

ENTRY = {
    "kind": "person", "names": ["Martina Pettifer", "Mattie Loftus", "Scott"],
    "addresses": ["27 Tenter Croft"], "phones": ["07700 900417"],
}  # fmt: skip
REGISTER = json.dumps({"entries": [ENTRY]})


def is_found(data: bytes, kept=()) -> bool:
    """Whether the verifier finds a value without recognition."""
    findings = verify_files(REGISTER, [("a", data)], ocr=False, kept=kept).findings
    return any(one.reason == "value" for one in findings)


@pytest.mark.parametrize("stored", [PRINTED, {"ti": "8", "tti": "P", "tt": "=", "ft": ">"}])
@pytest.mark.parametrize("name", ["martina", "Pettifer", "Mattie", "Loftus", "Scott"])
def test_a_name_is_found_whatever_is_stored_for_its_ligatures(name, stored):
    """In small letters too, and at a word's end."""
    assert is_found(make_ligature_pdf(f"The file says {name}, and no more.", stored))


def test_other_words_with_ligatures_or_signs_are_no_names():
    """Nor is a short form with its full stop."""
    assert not is_found("The mee\u019fng le\u014c a ma=er to Sco. and Mar 8, Ma e.".encode())


@pytest.mark.parametrize("piece", ["at%2027%20Tenter%20Croft", "tel%253A07700%2520900417"])
def test_a_value_in_a_links_escapes_is_found_on_a_page(piece):
    """Once or twice encoded; a person may keep it."""
    data = make_ligature_pdf(f"See `{piece}` now", {})
    assert is_found(data)
    assert not is_found(data, [Kept(before="See", text=piece, after="now")])
