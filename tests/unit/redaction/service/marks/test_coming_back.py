"""What an officer is told of a document that came back, of copies that differ, and of the next."""

import pytest

from services.redaction.domain.records import ReviewState
from services.redaction.domain.second_reading.records import NamedPlace, Reopening
from services.redaction.handlers.approving import approvals
from services.redaction.handlers.building import editions
from services.redaction.proof.report import Finding
from shared.domain.errors import Invalid
from tests.builders.redaction import workbench
from tests.builders.redaction.room import worded_pages
from tests.builders.redaction.site import APPROVER, OFFICER
from tests.builders.redaction.workbench import TEXT
from tests.plain_words import jargon_in, said

bench = workbench.bench

LETTER = (
    "The team met on a wet morning to talk about what the school had seen during the autumn term "
    "and what should follow from it.\nAunt Edith came to the gate with a tin of biscuits from the "
    "Golden Anchor and waited there for an hour.\nNobody wrote down what she wanted, and the note "
    "of the meeting at the Golden Anchor was never sent to those who had asked to be given one."
)


def list_faults(bench):
    """The words and the page of each place to look at, and whether it was visited."""
    return [(one["words"], one["page"], one["visited"]) for one in bench.view["faults"]]


def send_back(bench, *places):
    """Send the document on, and have the second reader return it."""
    site = bench.site
    site.decide_all(bench.document)
    site.submit(bench.document)
    site.do(
        approvals.send_back_with_note, bench.document, "The street too.", person=APPROVER,
        vault=site.vault, clock=site.clock, places=places,
    )  # fmt: skip


def list_differences(bench):
    """What differs from near copies."""
    return bench.ask("GET", "/differences").json["differences"]


def test_a_second_readers_places_wait_for_a_visit_until_it_is_sent_on(bench):
    """A visit outlasts the page; no word is stored; a note alone is one thing to look at."""
    start = TEXT.index("Larch")
    send_back(bench, NamedPlace(bench.item, start, start + 11), NamedPlace(bench.item, page=1))
    assert list_faults(bench) == [("Larch Grove", 1, False), ("", 1, False)]
    bench.do("visit", faults=[bench.view["faults"][0]["id"]])
    assert list_faults(bench) == [("Larch Grove", 1, True), ("", 1, False)]
    with bench.site.units() as uow:
        assert "Larch" not in repr(uow.find(Reopening))
    page = said(bench.site.browser(OFFICER).get("/documents/doc-1?view=forms"))
    assert "“Larch Grove”, page 1" in page
    send_back(bench)
    assert list_faults(bench) == [("", 0, False)]


def test_an_officer_who_opens_a_document_again_is_asked_for_nothing(bench):
    """No second reader sent it back, so there is no request of hers to read."""
    site, path = bench.site, "/documents/doc-1"
    site.decide_all("doc-1")
    site.submit("doc-1")
    assert "open for decisions again" in site.browser(OFFICER).post(path, f"{path}/send-back")
    assert list_faults(bench) == []


def test_a_place_in_another_document_cannot_be_named(bench):
    """Nothing of the sending back stands then."""
    other = bench.another("doc-2", "Nothing happened.")
    with pytest.raises(Invalid, match="places of this document"):
        send_back(bench, NamedPlace(other.item, 0, 7))
    assert bench.site.review("doc-1").state is ReviewState.SUBMITTED


def test_what_the_verifier_found_is_given_in_words_once_for_all_recipients(bench):
    """A page on which the reading shows nothing is named alone, and a place stays once mended."""
    site = bench.site
    site.read.readings[b"scan"] = worded_pages("Amelia slept.", "We saw AMELIA at home.", "A photo")
    scan = bench.another("doc-2", "scan")
    found = [Finding(0, f"file/pdf-{view}", "value", page) for view in "ab" for page in (2, 3)]
    site.prove.finds = [tuple(found)] * 2
    site.decide_all("doc-2")
    site.submit("doc-2")
    site.approve("doc-2", "REVIEWER", "PANEL")
    with site.units() as uow:
        for edition in site.editions("doc-2"):
            places = editions._places(site.prove("", b"", None, edition.audience))
            editions._block(edition, "verifier-found", places, uow, site.workshop)
        uow.commit()
    assert list_faults(scan) == [("AMELIA", 2, False), ("", 3, False)]
    site.clock.forward(3600)
    fault = scan.view["faults"][0]
    scan.do("select", item=scan.item, start=fault["start"], end=fault["end"])
    assert scan.view["faults"][0] == fault
    page = site.browser(OFFICER).get("/documents/doc-2")
    assert "Stopped for Independent reviewer and National Panel" in said(page)
    assert "file/pdf" not in page
    assert not jargon_in(page)


def test_a_change_of_the_register_says_so(bench):
    """The new name is an open mark, which Next visits like any other."""
    site = bench.site
    site.decide_all("doc-1")
    site.submit("doc-1")
    site.add_name("Neighbour 1", "Larch")
    site.work()
    [fault] = bench.view["faults"]
    assert fault["why"] == "The register changed after this document went to the second reader."


def test_words_hidden_in_one_copy_are_hidden_in_the_other_at_every_place(bench):
    """The other was sent on, so it is opened again and says why; one Undo takes it back."""
    site = bench.site
    first, second = bench.another("doc-2", LETTER), bench.another("doc-3", f"Copy.\n{LETTER}")
    site.decide_all("doc-3")
    site.submit("doc-3")
    site.decide_all("doc-2")
    assert list_differences(first) == []
    site.add_words("doc-2", "Golden Anchor")
    [one] = list_differences(first)
    assert one["said"] == "“Golden Anchor” is redacted here and readable in Document 3, page 1."
    assert (one["sent_on"], one["may_keep"]) == (True, False)
    [refused] = first.send({"op": "alike", "difference": one["id"], "state": "rejected"})
    assert refused["error"]["code"] == "difference-not-kept"
    made = first.do("alike", difference=one["id"], state="accepted")
    assert second.states("Golden Anchor") == ["accepted"] * 2
    assert list_faults(second) == [("Golden Anchor", 1, False)] * 2
    assert list_differences(first) == []
    assert site.look("doc-2").clashes == ()
    assert [one["error"] for one in first.send(*made["undo"])] == [None] * len(made["undo"])
    assert "accepted" not in second.states("Golden Anchor")


def test_a_name_kept_here_can_be_kept_in_the_copy(bench):
    """While it waits in the copy there is no difference: its officer will be asked."""
    first, second = bench.another("doc-2", LETTER), bench.another("doc-3", f"Copy.\n{LETTER}")
    second.decide(second.marks("Edith"), "accepted")
    assert list_differences(second) == []
    first.decide(first.marks("Edith"), "rejected")
    [one] = list_differences(first)
    assert one["said"] == "“Edith” is readable here and redacted in Document 3, page 1."
    first.do("alike", difference=one["id"], state="rejected")
    assert second.states("Edith") == ["rejected"]
    assert list_differences(first) == []


def test_an_undo_reaches_no_document_outside_the_case(bench):
    """It is answered as a change that was never made."""
    [result] = bench.send({"op": "undo", "change": "k" * 16, "document": "doc-elsewhere"})
    assert result["error"]["code"] == "change-missing"


def test_the_next_document_is_named_and_at_the_end_what_is_left(bench):
    """An approved document waits for nobody."""
    site = bench.site
    bench.another("doc-2", "Nothing happened.")
    site.through("doc-1")
    assert bench.ask("GET", "/next").json["document"] is None
    site.hear("annexes.chosen", annexes=["doc-2"])
    assert bench.ask("GET", "/next").json["document"] == "doc-2"
    site.submit("doc-2")
    left = "1 document waits for the second reader."
    assert bench.ask("GET", "/next").json == {"document": None, "left": left, "is_paper": False}
