"""In the partnership's own papers only people change a date or an age."""

from __future__ import annotations

import io
import re
from dataclasses import replace

import docx
import pikepdf
import pytest

from services.redaction.domain.records import CaseRegister, Proposal, ProposalState, Review
from services.redaction.editions import paper_content
from services.redaction.engine import pipeline
from services.redaction.handlers.approving.recipients import list_chosen
from services.redaction.handlers.reading.outdated_copies import check_older_cases
from tests.plain_words import said
from tests.security.sequences import exchange as services
from tests.security.sequences.notes import case, exchange

__all__ = ["case", "exchange"]

NAME = "paper-report"
AS_WRITTEN = (
    "Every child aged under 5 years with a bruise must see a paediatrician.",
    "A child aged under 13 cannot consent.",
    "The training must be finished by 30 June 2029.",
    "Mr X and Child Q were not known to Ofsted.",
    "The bruising protocol was revised in May 2022.",
    "We would like to meet you and your family on 14 January 2027 at 2pm.",
)
STORY = "Concerns were raised in April 2019 and again in May 2024. She was then 7 years old."


def _list_open(case, text):
    marks = case.ask_about(NAME, "officer", "GET")["proposals"]
    return [text[one["start"] : one["end"]] for one in marks if one["state"] == "open"]


def _visit(case, person, path):
    return case.exchange.visit("redaction", case.make_id(person), path).text


def test_limits_deadlines_and_policies_stay_without_a_decision(case):
    """Nor is the second reader asked."""
    case.upload(NAME, text := "\n\n".join(AS_WRITTEN))
    assert _list_open(case, text) == []
    case.share(NAME)

    assert case.list_questions(NAME, "public") == []
    assert " ".join(AS_WRITTEN) in case.read(NAME)


@pytest.mark.parametrize(
    ("text", "asked"),
    [
        ("The child died on 3 February 2026.", "3 February 2026"),
        ("The trial is listed for 4 May 2029.", "4 May 2029"),
        ("The protocol was not followed in June 2024.", "June 2024"),
        ("Her care plan, under the policy, was revised in June 2024.", "June 2024"),
        ("An order under the Children Act was issued in June 2024.", "June 2024"),
        ("Safe sleep guidance was issued on 3 June 2024.", "3 June 2024"),
        ("A neighbour, Edith Crabtree, rang.", "Edith Crabtree"),
        ("They lived at 14 Alder Close.", "14 Alder Close"),
        ("She went to Brindlewick Primary School.", "Brindlewick Primary School"),
    ],
)
def test_the_familys_story_is_asked_about(case, text, asked):
    """A change in the case's table does not answer for the officer."""
    case.upload("note", "Harold Pickering, a lodger, left.")
    case.upload(NAME, text)
    case.send_row("officer", "take-out", "Pickering")

    assert asked in _list_open(case, text)


def test_dates_are_decided_as_a_list_and_the_manager_sees_each_change(case):
    """What is changed keeps its brackets."""
    case.upload(NAME, f"{STORY} Tilly Doyle liked school.")
    page = f"/documents/{case.make_id(NAME)}/dates"
    shown = _visit(case, "officer", page)
    assert "May 2024 becomes [Year 6, spring]" in said(shown)
    listed = re.findall(r'name="listed" value="([^"]+)"', shown)
    case.exchange.send_form(case.make_id("officer"), page, page, listed=listed, change=listed[1:])
    case.share(NAME)

    assert "then [age 5 to 9]. Child A liked" in case.read(NAME)
    assert "Tilly" not in _visit(case, "manager", page.replace("/dates", "/wording"))
    case.announce("reading.chosen", names=True, number=1)
    sides = _visit(case, "manager", page.replace("/dates", "/wording"))
    assert re.findall("<mark>(.*?)</mark>", sides) == [
        *("May 2024", "[Year 1, spring]", "7 years old", "[age 5 to 9]", "Tilly Doyle", "[Child A]")
    ]
    assert "Tilly" not in _visit(case, "reviewer", page.replace("/dates", "/wording"))


@pytest.mark.parametrize("changed", ["must see", "must not see", "see", "may see"])
def test_the_verifier_stops_a_difference_that_nobody_chose(case, monkeypatch, changed):
    """A fault in the layout adds, drops or changes a word; the first is the control."""
    write = paper_content.write_labels

    def write_wrongly(*given):
        return [replace(x, text=x.text.replace("must see", changed)) for x in write(*given)]

    monkeypatch.setattr(services, "FakeProof", lambda: pipeline.prove)
    monkeypatch.setattr(paper_content, "write_labels", write_wrongly)
    case.upload(NAME, f"{AS_WRITTEN[0]}\n\n{STORY}")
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
    case.share(NAME)
    with case.exchange.units() as uow:
        for one in uow.find(Proposal, case=case.id, state=ProposalState.ACCEPTED):
            uow.save(replace(one, decided_by=""))
        uow.save(replace(uow.get(CaseRegister, case.id), rules_checked=None))
        uow.commit()
    check_older_cases(case.exchange.units, case.exchange.vault)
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
