"""An officer is shown the words for which the real verifier stopped a copy, and nobody else is."""

from dataclasses import replace

import pytest

from services.redaction.domain.records import Edition, EditionState
from services.redaction.engine.copies import pipeline
from services.redaction.proof.report import Finding
from tests.builders.files import docx, paragraph
from tests.builders.redaction.site import MANAGER, OFFICER, ask, make_site
from tests.builders.redaction.withholding import FATHER, REGISTER, TEXT, opened, text_of, withhold
from tests.builders.redaction.workbench import Bench
from tests.plain_words import jargon_in, said

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("without_ocr")]

FILLER = [paragraph(f"Nothing of note happened on day {day}.") for day in range(40)]


def list_faults(site) -> list[dict]:
    """Return the places that the workbench is given."""
    return Bench(site).view["faults"]


def stop_word_file(make_database, clock, monkeypatch, sentence: str):
    """Return a site on which a builder that takes nothing out had a Word file stopped."""
    site = opened(
        make_database, clock, docx("".join([*FILLER, paragraph(sentence)])), really_prove=True
    )
    monkeypatch.setattr(pipeline, "list_replacements", lambda *_: [])
    site.through("doc-1", FATHER)
    assert [edition.state for edition in site.editions("doc-1")] == [EditionState.BLOCKED]
    return site


def test_the_words_are_shown_as_they_are_written_with_a_link_to_their_page(
    make_database, clock, monkeypatch
):
    """They are in the source's second page, under a mark that the copy did not take out."""
    site = stop_word_file(make_database, clock, monkeypatch, "Seen with Thornberr by the gate.")
    [fault] = list_faults(site)
    text = text_of(site, site.items("doc-1")[0])
    assert (fault["words"], fault["page"]) == ("Thornberr", 2)
    assert text[fault["start"] : fault["end"]] == "Thornberr"
    page = site.browser(OFFICER).get("/documents/doc-1?view=forms")
    assert "“Thornberr”, page 2" in said(page)
    assert "handwriting" not in said(page)
    assert not jargon_in(page)


def test_the_words_reach_no_row_event_or_log_and_nobody_else(
    make_database, clock, monkeypatch, capfd
):
    """They are sealed, and go when the document is deleted."""
    site = stop_word_file(make_database, clock, monkeypatch, "Seen with Thornberr by the gate.")
    assert list_faults(site)[0]["words"] == "Thornberr"
    elsewhere = [
        site.editions("doc-1"),
        site.sent("edition.blocked"),
        site.vault.entries,
        capfd.readouterr(),
        site.browser(MANAGER).get(f"/cases/{REGISTER['case']}/board"),
        ask(site, OFFICER, "GET", "/documents/doc-1", 200)["editions"],
    ]
    assert "thornberr" not in repr(elsewhere).lower()
    site.hear("document.deleted", document="doc-1")
    assert [edition.sealed_stops for edition in site.editions("doc-1")] == [None]


def test_a_withheld_passage_that_a_copy_holds_is_shown_in_its_words(
    make_database, clock, monkeypatch
):
    """The runs of four words that the verifier looks for are one place."""
    site = opened(make_database, clock, TEXT, really_prove=True)
    withhold(site, FATHER)
    monkeypatch.setattr(pipeline, "with_withheld", lambda _text, labels, _withheld: labels)
    site.through("doc-1", FATHER)
    [fault] = list_faults(site)
    assert "the bedroom door was locked" in fault["words"]
    assert "withheld passage" in fault["why"]


def test_words_that_only_the_copy_has_are_quoted_with_its_page(make_database, clock):
    """The place is listed among the forms too, though it is on no page of the source."""
    site = make_site(make_database, clock)
    site.open_case(REGISTER)
    site.accept("doc-1", TEXT)
    site.prove.finds = [(Finding(0, "file/pdf-text-1", "value", 3, 0, "name", words=("0scar",)),)]
    site.through("doc-1", FATHER)
    [fault] = list_faults(site)
    assert "“0scar” on page 3 of the copy" in fault["why"]
    page = said(site.browser(OFFICER).get("/documents/doc-1?view=forms"))
    assert "“0scar” on page 3" in page
    assert "handwriting" not in page


@pytest.mark.parametrize("reason", ["words-missing", "undecodable-stream"])
def test_a_fault_of_the_copy_is_not_called_a_name_in_a_picture(make_database, clock, reason):
    """No decision of the officer's would mend it."""
    site = make_site(make_database, clock)
    site.open_case(REGISTER)
    site.accept("doc-1", TEXT)
    site.prove.finds = [(Finding(0, "file/pdf-text", reason),)]
    site.through("doc-1", FATHER)
    [fault] = list_faults(site)
    assert "fault in Lockgate" in fault["why"]


def test_a_typed_file_that_an_earlier_release_stopped_is_not_said_to_have_pictures(
    make_database, clock
):
    """That release kept no words, so the officer is told how to see them."""
    site = make_site(make_database, clock)
    site.open_case(REGISTER)
    site.accept("doc-1", TEXT)
    site.prove.finds = [(Finding(0, "file/pdf-text-1", "value", 1, 0, "name"),)]
    site.through("doc-1", FATHER)
    with site.units() as uow:
        [edition] = uow.find(Edition)
        uow.save(replace(edition, sealed_stops=None))
        uow.commit()
    [fault] = list_faults(site)
    assert fault["advice"].startswith("Send it to the second reader again")
