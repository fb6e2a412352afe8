"""In the partnership's own papers only people change the author's words."""

import io
import re
from dataclasses import replace

import docx
import pikepdf
import pytest

from services.redaction.domain.records import Proposal, ProposalState, Review
from services.redaction.editions.papers import content as paper_content
from services.redaction.engine.copies import pipeline
from services.redaction.handlers.documents.recipients.choices import list_chosen
from tests.builders.redaction.older_cases import CONVERT, mark_as_older
from tests.security.sequences import exchange as services
from tests.security.sequences.notes import case, exchange

__all__ = ["case", "exchange"]

NAME = "paper-report"
LIMIT = "Every child aged under 5 years with a bruise must see a paediatrician."
STORY = "Concerns were raised in April 2019 and again in May 2024. She was then 7 years old."


def _list_open(case, text):
    marks = case.ask_about(NAME, "officer", "GET")["proposals"]
    return [text[one["start"] : one["end"]] for one in marks if one["state"] == "open"]


def _visit(case, person, path):
    return case.exchange.visit("redaction", case.make_id(person), path).text


def test_the_manager_sees_each_change(case):
    """Nobody else does, and she only where she may read names."""
    case.upload(NAME, f"{STORY} Tilly Doyle liked school.")
    case.share(NAME)
    page = f"/documents/{case.make_id(NAME)}/wording"

    assert "Tilly" not in _visit(case, "manager", page)
    case.announce("reading.chosen", names=True, number=1)
    assert re.findall("<mark>(.*?)</mark>", _visit(case, "manager", page)) == [
        "Tilly Doyle",
        "Child A",
    ]
    assert "Tilly" not in _visit(case, "reviewer", page)


@pytest.mark.parametrize("changed", ["must see", "must not see", "see", "may see"])
def test_the_verifier_stops_a_difference_that_nobody_chose(case, monkeypatch, changed):
    """A fault in the layout adds, drops or changes a word; the first is the control."""
    write = paper_content.write_labels

    def write_wrongly(*given):
        return [replace(x, text=x.text.replace("must see", changed)) for x in write(*given)]

    monkeypatch.setattr(services, "FakeProof", lambda: pipeline.prove)
    monkeypatch.setattr(paper_content, "write_labels", write_wrongly)
    case.upload(NAME, f"{LIMIT}\n\n{STORY}")
    case.share(NAME)

    [edition] = case.ask_about(NAME, "officer", "GET")["editions"]
    assert edition["places"] == ["words that differ from the author's"] * (changed != "must see")


def test_a_paper_keeps_its_authors_structure(case):
    """No bullet where numbering is off, no note on underlining, a caption on its table's page."""
    made = docx.Document()
    line = made.add_paragraph("Not a list.", "List Bullet")
    line._p.get_or_add_pPr().get_or_add_numPr().get_or_add_numId().val = 0
    line = made.add_paragraph("Between\t")
    line.add_run("both sides").underline = True
    made.add_paragraph("Table 1: the visits")
    for cell in (one for row in made.add_table(3, 12).rows for one in row.cells):
        cell.text = "responsibilities"
    made.save(file := io.BytesIO())
    case.upload(NAME, file.getvalue(), kind="docx")
    case.share(NAME)

    assert "Between both sides" in (read := case.read(NAME))
    assert "\u2022" not in read
    assert "page 2 of 3 Table 1: the visits respons" in read


def test_a_translation_is_marked_with_its_language_and_direction(case):
    """In its PDF and on the relative's page."""
    case.upload(NAME, "\u06c1\u0645 \u0622\u067e \u06a9\u0648 \u062f\u0648\u0628\u0627\u0631\u06c1")
    case.announce("document.translated", document=case.make_id(NAME), language="ur")
    for one in case.ask_about(NAME, "officer", "GET")["proposals"]:
        case.change(NAME, "decide", marks={one["id"]: "open"}, state="rejected")
    case.share(NAME)

    [release] = case.ask_storage("father", "GET", "/releases").json
    key, item = release["id"], release["items"][0]["id"]
    file = case.ask_storage("father", "GET", f"/releases/{key}/files/{item}").data
    with pikepdf.open(io.BytesIO(file)) as pdf:
        assert str(pdf.Root.Lang).startswith("ur")
    path = f"/bundles/{key}/read/{item}?page=2"
    page = case.exchange.visit("storage", case.make_id("father"), path).text
    assert re.search('(?s)lang="ur".*dir="auto">\u06c1\u0645 ', page)


def test_an_older_papers_unchosen_changes_are_listed_and_never_made_again(case):
    """Its marks are stored as 0.4.0 stored them. The copy that left stays open."""
    case.upload(NAME, STORY)
    marks = {
        mark["id"]: mark["state"] for mark in case.ask_about(NAME, "officer", "GET")["proposals"]
    }
    case.change(NAME, "decide", marks=marks, state="accepted")
    case.share(NAME)
    with case.exchange.units() as uow:
        for one in uow.find(Proposal, case=case.id, state=ProposalState.ACCEPTED):
            uow.save(replace(one, decided_by=""))
        mark_as_older(case.id, uow, rules_checked=None)
        uow.commit()
    case.exchange.tick(CONVERT)
    case.settle()

    assert case.exchange.said["papers.altered"].case == case.id
    assert "the copy for Father" in _visit(case, "manager", f"/cases/{case.id}/papers")
    case.approve(NAME, "mother")
    assert (case.read(NAME, "mother"), len(_list_open(case, STORY))) == ("", 3)
    assert "Concerns" in case.read(NAME)


def test_a_final_report_waits_to_be_read_as_the_public(case):
    """A draft does not."""

    def list_readers():
        with case.exchange.units() as uow:
            return list_chosen(uow.get(Review, case.make_id(NAME)), uow)

    case.upload(NAME, STORY)
    case.share(NAME, "reviewer")
    assert list_readers() == ("REVIEWER",)
    case.announce("report.finished", document=case.make_id(NAME))
    case.settle()
    assert list_readers() == ("REVIEWER", "PUBLIC")
