"""A colleague's decision stands against a stale page, whichever route the second one takes."""

import re
from dataclasses import replace

import pytest

from services.redaction.domain.reading.model import Spot, SpotKind
from tests.builders.redaction import workbench
from tests.builders.redaction.room import worded_pages
from tests.builders.redaction.site import OFFICER
from tests.builders.redaction.workbench import COLLEAGUE

bench = workbench.bench
PATH, TOLD = "/documents/doc-1", "Their decision stands"


def read_hidden_fields(page: str, mark: str) -> dict[str, str]:
    """What the first form of a mark sends beside its button."""
    form = page.partition(f'id="{mark}"')[2].partition("</form>")[0]
    return dict(re.findall(r'type="hidden" name="(?!csrf)(\w+)" value="([^"]*)"', form))


@pytest.mark.parametrize("decision", ["rejected:one", "rejected:value", "open:label"])
def test_a_stale_form_leaves_a_name_out_and_says_so(bench, decision):
    """From a page that shows the colleague's decision it can be changed."""
    officer, carol = bench.site.browser(OFFICER), bench.marks("Carol")
    stale = read_hidden_fields(officer.get(PATH), carol[0]["id"])
    replace(bench, person=COLLEAGUE).decide(carol, "accepted")
    page = officer.post(PATH, f"{PATH}/decide", decision=decision, **stale)
    assert bench.states("Carol") == ["accepted"] * 2
    assert TOLD in page
    fresh = read_hidden_fields(page, carol[0]["id"])
    assert TOLD not in officer.post(PATH, f"{PATH}/decide", decision="rejected:one", **fresh)
    assert bench.states("Carol") == ["rejected", "accepted"]


def test_the_api_names_what_a_colleague_took_out(bench):
    """Keeping it needs ``seen``; taking out what they kept does not."""
    colleague, first = replace(bench, person=COLLEAGUE), bench.marks("Carol")[0]["id"]
    colleague.decide(bench.marks("Carol"), "accepted")
    one = {"proposals": [first], "state": "rejected"}
    for path, body in {
        "/decisions": one,
        "/decisions/value": {"proposal": first, "state": "rejected"},
        "/decisions/label": {"label": "Person", "state": "rejected"},
    }.items():
        answer = bench.ask("POST", path, json=body).json
        assert answer["changed"] == 0
        assert first in answer["conflicts"]
    assert bench.ask("POST", "/decisions", json=one | {"seen": "accepted"}).json == {"changed": 1}
    colleague.ask("POST", "/decisions", json=one | {"state": "accepted"})
    assert bench.states("Carol") == ["accepted"] * 2


def test_keeping_a_value_leaves_unseen_matches_of_the_register_out(bench):
    """To keep the word "hope" is not to keep the child called Hope."""
    body = {"proposal": bench.marks("Amelia")[0]["id"], "state": "rejected"}
    bench.ask("POST", "/decisions/value", json=body)
    assert bench.states("Amelia") == ["rejected", "accepted"]


def test_a_face_that_a_colleague_covered_stays_covered(bench):
    """In the workbench, the API and the forms."""
    face = Spot(1, 5, 5, 50, 50, SpotKind.FACE)
    bench.site.read.readings[b"photo"] = worded_pages("One", spots=(face,))
    photo, path = bench.another("doc-2", "photo"), "/documents/doc-2"
    spots = [photo.view["spots"][0]["id"]]
    replace(photo, person=COLLEAGUE).do("spots", spots=spots, state="covered")
    leave = {"spots": spots, "state": "left"}
    assert photo.do("spots", **leave)["conflicts"] == spots
    assert photo.ask("POST", "/spots", json=leave).json["conflicts"] == spots
    officer = bench.site.browser(OFFICER)
    assert TOLD in officer.post(path, f"{path}/spots", spot=spots, decision="left", seen="open")
    assert photo.view["spots"][0]["state"] == "covered"
    assert photo.do("spots", **leave, seen="covered")["changed"] == 1
