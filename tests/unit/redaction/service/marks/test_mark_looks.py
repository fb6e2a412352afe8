"""The looks of marks, and the sentences about them, are true of the copies that are built."""

import io
import json

import lxml.html
import pypdfium2
import pytest

from services.redaction.domain.marks.looks import Look
from services.redaction.domain.papers.publications import UNNAMED
from services.redaction.handlers.building.draft_copies import DraftCopy, Drafter, make_cache
from shared.domain.copies.audience import Audience
from shared.ports.vault import Actor
from tests.builders.redaction.room import CASE, worded_pages
from tests.builders.redaction.site import APPROVER, OFFICER, make_site
from tests.builders.redaction.workbench import Bench, bench

__all__ = ["bench"]

REGISTER = {
    "case": CASE,
    "incident": "2026-05-16",
    "entries": [
        {"label": "Child A", "kind": "person", "role": "child", "names": ["Harvey Garrity"],
         "dob": "2024-11-06", "name_for": ["FAMILY:Mother"]},
        {"label": "Mother", "kind": "person", "role": "parent", "names": ["Gemma Pickersgill"]},
        {"label": "Father", "kind": "person", "role": "parent", "names": ["Lewis Tordoff"]},
    ],
}  # fmt: skip
TEXT = (
    "Harvey Garrity was born on 06/11/2024.\n"
    "Gemma Pickersgill rang from 07700 900284 on 19 December 2025.\n"
    "Dr Meera Anand wrote to Lewis Tordoff, who works as a beekeeper.\n"
    "They moved on 3 March 2026. Nurse Julie Marsden visited on 9 January 2026.\n"
    "A neighbour said on 2 February 2026 that the curtains stayed shut."
)
SECRET = "A neighbour said on 2 February 2026 that the curtains stayed shut."
RECIPIENTS = (
    "REVIEWER", "PANEL", "PARTNER", "FAMILY:Mother", "FAMILY:Father", "FAMILY:Aunt", "PUBLIC",
)  # fmt: skip


@pytest.fixture
def record(make_database, clock) -> Bench:
    """An officer at a record that the real detectors have read."""
    site = make_site(make_database, clock)
    site.open_case(REGISTER)
    site.accept("doc-1", TEXT.encode())
    site.work()
    return Bench(site)


def find_outcome(bench, words, state=None):
    """The look and the sentence of the first mark on these words, now or in another state."""
    mark = bench.marks(words)[0]
    return bench.view["outcomes"][mark["outcomes"][state or mark["state"]]]


def build_copy(site, audience):
    """The words of a recipient's copy, as it is built."""
    actor = Actor(OFFICER, "review")
    drafter = Drafter(site.units, site.vault, site.sandbox, UNNAMED, actor, make_cache())
    built = DraftCopy(site.items("doc-1")[0], Audience.parse(audience), drafter)._build()
    with pypdfium2.PdfDocument(io.BytesIO(built)) as copy:
        return " ".join(" ".join(page.get_textpage().get_text_range() for page in copy).split())


def test_every_look_is_true_of_every_recipients_copy(record):
    """With words kept, hidden from everybody and withheld, and a relative who comes later."""
    record.site.decide_all("doc-1")
    record.decide(record.marks("3 March 2026"), "rejected", scope="here")
    record.decide(record.marks("2 February 2026"), "rejected", scope="here")
    record.do("label", marks=[record.marks("9 January 2026")[0]["id"]], label="Removed")
    start = TEXT.index(SECRET)
    record.do(
        "withhold", item=record.item, start=start, end=start + len(SECRET),
        audiences=["FAMILY:Father"], reason="informant",
    )  # fmt: skip
    view = record.view
    copies = [build_copy(record.site, audience) for audience in RECIPIENTS]

    looks = {}
    for mark in view["marks"]:
        words = TEXT[mark["start"] : mark["end"]]
        outcome = view["outcomes"][mark["outcomes"][mark["state"]]]
        readers = sum(words in copy for copy in copies)
        looks[words] = outcome["look"]
        assert outcome["look"] == {0: "hidden", len(copies): "kept"}.get(readers, "some"), words
        for label in outcome["said"].split("[")[1:]:
            assert any(f"[{label.partition(']')[0]}]" in copy for copy in copies), outcome
    assert looks["3 March 2026"] == Look.KEPT
    assert looks["9 January 2026"] == looks["07700 900284"] == Look.HIDDEN
    assert looks["2 February 2026"] == looks["19 December 2025"] == Look.SOME
    [passage] = view["withheld"]
    assert view["outcomes"][passage["outcomes"]["always"]]["look"] == Look.SOME


def test_the_sentence_names_who_reads_the_words_and_what_the_others_read(record):
    """No relative is chosen or invited yet, and the mother is named all the same."""
    assert find_outcome(record, "Harvey Garrity", "accepted") == {
        "look": "some",
        "said": "Mother (if given the passage) reads it as written; everybody else reads [Child A].",
    }
    assert find_outcome(record, "07700 900284", "open") == {
        "look": "open",
        "said": "If you redact it, nobody reads these words: "
        "everybody reads [telephone number] instead.",
    }


@pytest.mark.parametrize("words", ["Gemma Pickersgill", "19 December 2025", "07700 900284"])
def test_what_is_foretold_of_a_decision_is_what_is_told_once_it_is_saved(record, words):
    """The page shows it before the decision is saved."""
    for state in ("rejected", "accepted"):
        foretold = find_outcome(record, words, state)
        record.decide(record.marks(words), state, scope="here")
        assert find_outcome(record, words) == foretold


def test_a_change_of_the_register_changes_the_look(record):
    """Nothing that was worked out before is shown again."""
    assert find_outcome(record, "Harvey Garrity", "accepted")["look"] == Look.SOME
    child, *parents = REGISTER["entries"]
    record.site.register(REGISTER | {"entries": [child | {"name_for": []}, *parents]})
    record.site.work()
    assert find_outcome(record, "Harvey Garrity", "accepted")["look"] == Look.HIDDEN


def test_a_box_says_who_sees_under_it_and_hides_the_marks_that_it_covers(bench):
    """The mother reads her own name until a box without her label lies over it."""
    bench.site.read.readings[b"scan"] = worded_pages("Becky came home")
    scan = bench.another("doc-2", "scan")
    assert find_outcome(scan, "Becky")["look"] == Look.SOME
    scan.do("box", item=scan.item, page=1, x0=45, y0=45, x1=125, y1=65)
    scan.do("box", item=scan.item, page=1, x0=45, y0=145, x1=125, y1=165, label="Mother")
    view = scan.view
    told = {box["label"]: view["outcomes"][box["outcomes"]["always"]] for box in view["boxes"]}
    assert told.pop("Mother") == {
        "look": "some",
        "said": "Mother sees what is here; everybody else sees [Mother].",
    }
    assert [outcome["look"] for outcome in told.values()] == [Look.HIDDEN]
    assert find_outcome(scan, "Becky")["look"] == Look.HIDDEN


def test_the_list_without_javascript_has_the_same_looks_sentences_and_key(record):
    """Both come from one place."""
    record.site.decide_all("doc-1")
    page = record.site.browser(OFFICER).get("/documents/doc-1?view=forms")
    assert '<mark data-look="some">19 December 2025</mark>' in page
    assert '<mark data-look="hidden">07700 900284</mark>' in page
    assert (
        "Mother (if given the passage) reads it as written; everybody else reads [Child A]." in page
    )
    assert "Read by some recipients" in page


@pytest.fixture
def withheld(record) -> Bench:
    """The record, with a kept date in a passage that is withheld from relatives."""
    record.site.decide_all("doc-1")
    record.decide(record.marks("2 February 2026"), "rejected", scope="here")
    start = TEXT.index(SECRET)
    record.do(
        "withhold", item=record.item, start=start, end=len(TEXT),
        audiences=["FAMILY"], reason="informant",
    )  # fmt: skip
    record.site.submit("doc-1")
    return record


def test_the_second_reader_sees_a_passage_that_only_others_lose(withheld):
    """She reads as the reviewer, who gets it."""
    page = withheld.site.browser(APPROVER).get("/documents/doc-1/approval?recipient=REVIEWER")
    file = json.loads(lxml.html.fromstring(page).get_element_by_id("sides").get("data-file"))
    marked = [(TEXT[start:end], look) for _, start, end, _, _, look in file["marks"]]
    assert (SECRET[SECRET.index(" on ") :], Look.SOME) in marked
    assert ("2 February 2026", Look.KEPT) not in marked


def test_the_list_without_javascript_marks_a_withheld_passage(withheld):
    """It is the officer's page once the document is sent on."""
    page = withheld.site.browser(OFFICER).get("/documents/doc-1")
    marked = lxml.html.fromstring(page).xpath("//*[@class='lockgate-paper']//*[@data-look='some']")
    assert "on 2 February 2026 that the curtains stayed shut." in "".join(
        mark.text for mark in marked
    )


def test_a_workbench_that_does_not_wait_has_todays_outcomes_or_none(record):
    """A redaction changes no plan, so its answer has them. A Keep does."""

    def decide(state):
        mark = record.marks("19 December 2025" if state == "rejected" else "07700 900284")[0]
        change = {"key": f"key-{state}", "op": "decide", "marks": {mark["id"]: mark["state"]}}
        body = {"changes": [change | {"state": state}], "wait_for_outcomes": False}
        return record.ask("POST", "/changes", json=body).json["workbench"]

    first = record.ask("GET", "/workbench?wait_for_outcomes=false").json
    assert (first["outcomes_pending"], first["outcomes"]) == (True, [])
    assert first["may_decide"]
    assert first["marks"] == [mark | {"outcomes": {}} for mark in record.view["marks"]]

    assert decide("accepted") == record.view
    assert decide("rejected")["outcomes_pending"]
    assert not record.view["outcomes_pending"]
