"""The workbench's API: marks by person and value, changes that hold once, and pages on demand."""

import json
from dataclasses import replace

import pytest

from services.redaction.domain.reading.model import Block, BlockKind, Spot, SpotKind
from services.redaction.domain.records import EditionState
from services.redaction.domain.register.entries import load_register
from services.redaction.domain.second_reading.residual import ABOUT_SENTENCES
from services.redaction.engine.detection.verifier_matches import DETECT
from services.redaction.handlers.deciding.marks import page_views
from tests.builders.redaction.case_table import CaseTable
from tests.builders.redaction.room import paragraphs, worded_pages
from tests.builders.redaction.site import APPROVER, OFFICER
from tests.builders.redaction.workbench import COLLEAGUE, TEXT, bench
from tests.plain_words import said

__all__ = ["bench"]

APPROVAL = "/documents/doc-1/approval"


def test_work_is_grouped_by_person_and_certain_matches_start_taken_out(bench):
    """Only the unregistered aunt waits, once, under the label that her editions will carry."""
    groups = [
        (group["label"], [(one["text"], len(one["marks"])) for one in group["values"]])
        for group in bench.view["groups"]
    ]
    assert groups == [
        ("Child A", [("Amelia", 2)]), ("Mother", [("Becky", 1)]), ("Person 1", [("Carol", 2)]),
    ]  # fmt: skip
    assert bench.states("Amelia") == ["accepted"] * 2
    assert bench.states("Carol") == ["open"] * 2
    assert not replace(bench, person=APPROVER).view["may_decide"]


def test_polling_costs_nothing_until_somebody_changes_something(bench):
    """The entity tag holds over reads and changes with a colleague's decision."""
    known = {"If-None-Match": bench.ask("GET", "/workbench").headers["ETag"]}
    bench.ask("GET", "/workbench", 304, known)
    replace(bench, person=COLLEAGUE).decide(bench.marks("Carol")[:1], "rejected")
    bench.ask("GET", "/workbench", 200, known)


def test_a_repeated_change_takes_effect_once_even_after_its_undo(bench):
    """The repeat gets the first answer; undoing the undo is redo."""
    marks = {mark["id"]: "open" for mark in bench.marks("Carol")}
    change = {"key": "k" * 32, "op": "decide", "marks": marks, "state": "accepted"}
    [first] = bench.send(change)
    undone = bench.undo(first)
    assert bench.send(change) == [first]
    assert bench.states("Carol") == ["open"] * 2
    bench.undo(undone)
    assert bench.states("Carol") == ["accepted"] * 2


def test_two_people_deciding_at_once_lose_nothing_and_are_told(bench):
    """The earlier decision stands against a stale one and against an undo; the rest is made."""
    other, stale = replace(bench, person=COLLEAGUE), bench.marks("Carol")
    other.decide(stale[:1], "accepted")
    mine = bench.decide(stale, "rejected")
    assert (mine["changed"], mine["conflicts"]) == (1, [stale[0]["id"]])
    assert bench.states("Carol") == ["accepted", "rejected"]
    assert other.send(mine["undo"][0])[0]["error"]["code"] == "change-missing"
    other.decide(other.marks("Carol")[1:], "accepted")
    assert bench.undo(mine)["conflicts"] == [stale[1]["id"]]
    assert bench.states("Carol") == ["accepted"] * 2


@pytest.mark.parametrize("state", ["accepted", "rejected"])
def test_everywhere_holds_for_open_and_later_documents_until_it_is_undone(bench, state):
    """A Keep holds once the second reader has agreed."""
    second = bench.another("doc-2", "Aunt Carol rang.")
    made = bench.decide(bench.marks("Carol")[:1], state, everywhere=True)
    if state == "rejected":
        assert bench.states("Carol") + second.states("Carol") == [state, "open", "open"]
        CaseTable(bench.site).second.do("agree", "Carol", reason="already-public")
    assert bench.states("Carol") + second.states("Carol") == [state] * 3
    [later] = bench.another("doc-3", "Then Aunt Carol wrote.").marks("Carol")
    assert (later["state"], later["by_case"]) == (state, True)
    bench.undo(made)
    assert second.states("Carol") == ["open"]
    assert bench.another("doc-4", "And Aunt Carol left.").states("Carol") == ["open"]


def test_keeping_everywhere_never_shows_a_registered_name_that_the_officer_did_not_see(bench):
    """It stays taken out in the other mention and in a later document."""
    bench.decide(bench.marks("Amelia")[:1], "rejected", everywhere=True)
    assert bench.states("Amelia") == ["rejected", "accepted"]
    assert bench.another("doc-2", "Amelia is well.").states("Amelia") == ["accepted"]


def test_selected_words_are_sought_as_whole_words_in_the_whole_case_and_kept_sealed(bench):
    """They get one label, and no table holds them in the clear."""
    second = bench.another("doc-2", "At Larch Grove, not Larch Groves.")
    made = bench.select(" Larch Grove", category="place", everywhere=True)
    third = bench.another("doc-3", "Near Larch\nGrove.")
    found = [mark for one in (bench, second, third) for mark in one.marks("Larch Grove")]
    assert [(mark["label"], mark["state"]) for mark in found] == [("Place 1", "accepted")] * 3
    with bench.site.units.engine.connect() as connection:
        for name in ("term_decision", "sealed_words", "applied_change"):
            table = bench.site.units.tables.metadata.tables[name]
            assert "Larch" not in repr(connection.execute(table.select()).all())
    bench.undo(made)
    assert not any(one.marks("Larch Grove") for one in (bench, second, third))


def test_a_new_label_says_whose_it_is_and_outlasts_a_change_of_the_register(bench):
    """Another Becky is not shown to the mother as her own name."""
    site = bench.site
    made = bench.do("label", marks=[bench.marks("Becky")[0]["id"]], label="Neighbour 1")
    site.add_name("Father", "Darren")
    site.work()
    preview = {"query_string": {"audience": "FAMILY:Mother"}}
    assert "lives with [Neighbour 1]" in bench.ask("GET", "/preview", **preview).json["text"]
    bench.undo(made)
    assert "lives with Becky" in bench.ask("GET", "/preview", **preview).json["text"]


def test_undoing_a_withholding_brings_back_no_edition(bench):
    """The passage comes and goes; the edition that showed it stays withdrawn."""
    site = bench.site
    site.through("doc-1", "FAMILY:Mother")
    bench.ask("DELETE", "/submission", 204)
    asked = {"item": bench.item, "start": 25, "end": 56, "audiences": ["FAMILY"]}
    undone = bench.undo(bench.do("withhold", **asked, reason="informant"))
    assert bench.view["withheld"] == []
    assert [one.state for one in site.editions("doc-1")] == [EditionState.WITHDRAWN]
    bench.undo(undone)
    [passage] = bench.view["withheld"]
    bench.undo(bench.do("unwithhold", passage=passage["id"]))
    assert bench.view["withheld"] == [passage]


@pytest.mark.parametrize(
    ("change", "code"),
    [
        ({"op": "burn"}, "change-invalid"),
        ({"op": "seen", "item": "doc-1.v1.0", "pages": [1], "key": None}, "change-invalid"),
        ({"op": "seen", "item": "doc-1.v1.0", "pages": [2]}, "page-missing"),
        ({"op": "seen", "item": "doc-2.v1.0", "pages": [1]}, "item-missing"),
        ({"op": "cover", "item": "doc-1.v1.0", "page": 1}, "region-page"),
        ({"op": "label", "marks": ["prop-0"], "label": "<b>"}, "change-invalid"),
        ({"op": "decide", "marks": {"prop-0": "open"}, "state": "accepted"}, "proposal-missing"),
        (
            {"op": "select", "item": "doc-1.v1.0", "start": 5, "end": 999, "category": "place"},
            "selection-empty",
        ),
    ],
)
def test_a_bad_change_is_told_and_does_not_stop_the_next(bench, change, code):
    """A client's queue can never be blocked by one entry."""
    bench.another("doc-2", "Nothing.")
    bad, good = bench.send(change, {"op": "seen", "item": bench.item, "pages": [1]})
    assert (bad["error"]["code"], good["changed"]) == (code, 1)


def test_a_paged_file_has_words_boxes_and_a_last_page_for_its_notes(bench):
    """A covered spot and its box are undone together."""
    printed = worded_pages("One", "Amelia slept", spots=(Spot(1, 5, 5, 50, 50, SpotKind.FACE),))
    note = Block(BlockKind.NOTE, 17, 27)
    bench.site.read.readings[b"pdf"] = replace(
        printed, text=f"{printed.text}\nRing Becky", blocks=(*printed.blocks, note)
    )
    pdf = bench.another("doc-2", "pdf")
    assert [mark["page"] for mark in pdf.view["marks"]] == [2, 3]
    second, last = (pdf.ask("GET", f"/items/{pdf.item}/pages/{n}").json for n in (2, 3))
    assert (second["words"][0], second["blocks"]) == ([4, 10, 50, 50, 120, 62], [])
    assert (last["text"], last["picture"], last["blocks"][0]["start"]) == ("Ring Becky", None, 17)
    pdf.ask("GET", f"/items/{pdf.item}/pages/4", 404)
    covered = pdf.do("spots", spots=[pdf.view["spots"][0]["id"]], state="covered")
    pdf.do("box", item=pdf.item, page=2, x0=-5, y0=10, x1=900, y1=20, key="box-key-1")
    assert len(pdf.view["boxes"]) == 2
    pdf.undo(covered)
    pdf.undo(pdf.do("unbox", box="box-key-1"))
    assert [(one["id"], one["x0"], one["x1"]) for one in pdf.view["boxes"]] == [
        ("box-key-1", 0, 595)
    ]
    assert pdf.view["spots"][0]["state"] == "open"


def test_a_long_text_is_shown_whole_page_by_page_and_searched(bench):
    """The pages join up to the text, and a hit names the page that holds it."""
    text = "\n".join(f"Visit {n} went well." for n in range(100))
    long = bench.another("doc-2", text)
    count = len(long.view["items"][0]["pages"])
    pages = [long.ask("GET", f"/items/{long.item}/pages/{n + 1}").json for n in range(count)]
    assert count > 1
    assert "\n".join(page["text"] for page in pages) == paragraphs(text).text
    [hit] = long.ask("GET", "/search?words=visit++77").json["hits"]
    assert long.ask("POST", "/search", json={"words": "VISIT 77"}).json["hits"] == [hit]
    assert "Visit 77" in pages[hit["page"] - 1]["text"]


def test_a_person_cannot_send_on_a_page_never_shown_but_a_program_may(bench):
    """The refusal counts the pages; what a program sent on still says which nobody saw."""
    site, text = bench.site, "\n".join(["A visit."] * 40)
    long = bench.another("doc-2", text)
    unseen = bench.another("doc-3", text.replace("visit", "call"))
    browser, page = site.browser(OFFICER), "/documents/doc-1"
    long.do("seen", item=long.item, pages=[1])
    assert "1 page has not been shown" in browser.post(page, "/documents/doc-2/submit", 409)
    long.do("seen", item=long.item, pages=[2])
    browser.post(page, "/documents/doc-2/submit")
    assert long.send({"op": "unbox", "box": "a"})[0]["error"]["code"] == "review-not-open"
    unseen.ask("POST", "/submission", 204)
    review = site.review("doc-3")
    assert [number for _, number in site.do(page_views.unseen, review)] == [1, 2]


def test_a_document_with_thousands_of_marks_shows_its_pages_first(bench):
    """The outline allows no decision, so that no page counts as seen without its marks."""
    long = bench.another("doc-2", "Amelia slept.\n" * 2001)
    outline = long.ask("GET", "/workbench?marks=false").json
    assert (outline["loading"], outline["may_decide"], outline["marks"]) == (True, False, [])
    assert outline["items"] == long.view["items"]
    assert bench.ask("GET", "/workbench?marks=false").json == bench.view


def test_every_look_is_logged_although_the_file_is_kept_in_memory(bench, monkeypatch):
    """Once a minute for each person and page."""
    bench.ask("GET", "/workbench")
    actors, really = [], bench.site.vault.open
    monkeypatch.setattr(bench.site.vault, "open", lambda *a: actors.append(a[2]) or really(*a))
    other, page = replace(bench, person=COLLEAGUE), f"/items/{bench.item}/pages/1"
    for _ in range(2):
        other.ask("GET", page)
        other.ask("GET", page)
        bench.site.clock.forward(60)
    assert [(one.id, one.pages) for one in actors] == [(COLLEAGUE, "1")] * 2


def test_a_registered_number_at_the_end_of_a_line_is_one_proposal():
    """The address on the next line does not take its last digits."""
    address = "27 Larkfield Road, Eastwick, EW4 7QT"
    entry = {
        "label": "Child A", "kind": "person", "names": ["Maisie"], "addresses": [address],
        "identifiers": [{"type": "nhs", "value": "9434765919"}],
    }  # fmt: skip
    text = f"NHS number 943 476 5919\n{address}"
    found = DETECT(text, load_register(json.dumps({"case": "c", "entries": [entry]})))
    assert [text[one.start : one.end] for one in found] == ["943 476 5919", address]


def list_labels(bench, *values):
    """The labels of the marks of these values."""
    return [mark["label"] for words in values for mark in bench.marks(words)]


def test_things_that_are_removed_without_a_kind_do_not_become_one(bench):
    """A kind given afterwards labels those words alone, in earlier and later documents too."""
    earlier = bench.another("doc-2", "At Larch Grove.")
    bench.select("Larch Grove", everywhere=True)
    bench.select("lives")
    assert list_labels(earlier, "Larch Grove") == list_labels(bench, "lives") == ["Removed"]
    described = bench.do("describe", marks=[bench.marks("Larch Grove")[0]["id"]], category="place")
    for one in (bench, earlier, bench.another("doc-3", "Near Larch Grove.")):
        assert list_labels(one, "Larch Grove") == ["Place 1"]
    bench.undo(described)
    aunt = [one["id"] for one in bench.marks("Carol")]
    for label in ("Removed", "Aunt 1"):
        bench.do("label", marks=aunt, label=label, everywhere=True)
    assert list_labels(bench, "lives", "Larch Grove", "Carol") == ["Removed"] * 2 + ["Aunt 1"] * 2
    bench.site.through("doc-1")
    assert "[Child A] [Removed] with" in said(bench.site.browser(APPROVER).get(APPROVAL))


def test_a_box_is_moved_whole_or_not_at_all(bench):
    """Not off its page, not by the second reader, and not once a colleague has moved it."""
    bench.site.read.readings[b"pdf"] = worded_pages("One")
    pdf, edges = bench.another("doc-2", "pdf"), {"x0": 5, "y0": 5, "x1": 50, "y1": 50}
    pdf.do("box", item=pdf.item, page=1, label="Signature", key="box-key-1", **edges)
    before, move = pdf.view["boxes"], {"op": "move-box", "box": "box-key-1", **edges, "x1": 80}
    assert pdf.send(move | {"x0": 700, "x1": 800})[0]["error"]["code"] == "region-empty"
    replace(pdf, person=APPROVER).ask("POST", "/changes", 404, json={"changes": [move]})
    moved = pdf.do(**move)
    assert replace(pdf, person=COLLEAGUE).send(move)[0]["error"]["code"] == "box-changed"
    assert [(one["x1"], one["label"]) for one in pdf.view["boxes"]] == [(80, "Signature")]
    pdf.undo(moved)
    assert pdf.view["boxes"] == before


def test_what_the_sender_hid_is_kept_only_by_itself_and_then_asked_about(bench):
    """No decision on a label or a value reaches it, and no selection makes it an ordinary mark."""
    site, start = bench.site, TEXT.index("Carol")
    site.read.readings[b"black"] = replace(paragraphs(TEXT), blacked_out=((start, start + 5),))
    black = bench.another("doc-2", "black")
    [mark] = [one for one in black.view["marks"] if one.get("added_by") == "sender"]
    black.select("Carol")
    bench.decide(bench.marks("Carol"), "rejected", everywhere=True)
    path = "/documents/doc-2"
    site.browser(OFFICER).post(
        path, f"{path}/decide", decision="rejected:label", label=mark["label"]
    )
    assert black.send({"op": "label", "marks": [mark["id"]], "label": "Aunt"})[0]["error"]
    assert mark in black.view["marks"]
    assert not site.look("doc-2", "REVIEWER").risks
    black.decide([mark], "rejected")
    for audience in ("REVIEWER", "PANEL", "FAMILY:Mother"):
        kinds = {one.risk.kind for one in site.look("doc-2", audience).risks}
        assert kinds - {"name-kept", *ABOUT_SENTENCES} == {"hidden-by-sender"}
