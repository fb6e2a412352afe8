"""The page that a manager reads before publishing shows the approved copy, and no more."""

import io
from dataclasses import replace
from urllib.parse import parse_qs, urlencode, urlsplit

import docx
import lxml.html
import pytest

from services.redaction.domain.records import Edition, EditionState
from services.redaction.web.papers import wording
from tests.builders.receipts import give_receipt
from tests.security.sequences.notes import case, exchange

__all__ = ["case", "exchange"]

NAME = "paper-report"
SLIP = "The school said that Tilly Doyle liked reading."
PLAIN = "Agencies should share what they know."


def _approve(case, content, *, names, kind="txt"):
    case.upload(NAME, content, kind=kind)
    case.share(NAME, "public")
    case.announce("reading.chosen", names=names, number=1)
    case.settle()


def _visit(case, person="manager", shown="preview", edition=""):
    with case.exchange.units() as uow:
        [proved] = uow.find(Edition, case=case.id, audience="PUBLIC", state=EditionState.PROVED)
    person_id = case.make_id(person)
    receipt = give_receipt(shown, person_id, case.id, edition or proved.id, case.exchange.vault)
    path = f"/documents/{case.make_id(NAME)}/public-changes?{urlencode({'receipt': receipt})}"
    return case.exchange.visit("redaction", person_id, path)


def _read(case):
    """Return the page, which must lead on to the form, and the text of the copy on it."""
    answer = _visit(case)
    assert answer.status_code == 200
    page = lxml.html.fromstring(answer.text)
    [way_on] = page.xpath("//a[normalize-space() = 'Continue to publish']/@href")
    assert urlsplit(way_on).path == f"/cases/{case.id}/publishing"
    assert parse_qs(urlsplit(way_on).query)["receipt"]
    return page, page.xpath("string(//*[@class='lockgate-reader'])")


def test_each_change_is_shown_beside_the_authors_words(case):
    """A name in the running header is no change, since the header is left out."""
    document = docx.Document()
    document.sections[0].header.paragraphs[0].text = "Draft about Rebecca Doyle"
    document.add_paragraph(SLIP)
    document.save(file := io.BytesIO())
    _approve(case, file.getvalue(), names=True, kind="docx")
    page, copy = _read(case)

    written, changed = page.xpath("//td//mark/text()")
    assert written == "Tilly Doyle"
    assert f"said that {changed.strip('[]')} liked reading" in copy


def test_a_copy_without_changes_is_shown_too(case):
    """The page says that there are none."""
    _approve(case, PLAIN, names=True)
    page, copy = _read(case)

    assert "changes none of the author" in page.text_content()
    assert PLAIN in copy


@pytest.mark.parametrize("why", ["restricted", "withheld"])
def test_a_manager_who_may_not_read_names_reads_the_copy_and_goes_on(case, why):
    """She is not even told where it was changed."""
    case.upload(NAME, f"{SLIP}\n\nAn aunt hid a suitcase in the loft.\n\n{PLAIN}")
    if why == "withheld":
        place = case.locate(NAME, "An aunt hid a suitcase in the loft.")
        done = case.try_change(
            NAME, "withhold", **place, audiences=["PARTNER", "PUBLIC"], reason="harm"
        )
        assert done["error"] is None
    case.share(NAME, "public")
    case.announce("reading.chosen", names=why == "withheld", number=1)
    case.settle()
    page, copy = _read(case)

    assert "liked reading" in copy
    assert "Tilly" not in page.text_content()
    assert ("suitcase" in page.text_content()) == (why == "restricted")
    assert not page.xpath("//mark")


@pytest.mark.parametrize("today", ["nothing", "other words"])
def test_todays_rules_are_not_passed_off_as_the_approved_copy(case, monkeypatch, today):
    """As after an upgrade, when the same decisions give another wording."""
    _approve(case, SLIP, names=True)
    preview = wording._list_changes

    def preview_otherwise(*given):
        if today == "nothing":
            return []
        return [replace(change, text="Rosie") for change in preview(*given)]

    monkeypatch.setattr(wording, "_list_changes", preview_otherwise)
    page, copy = _read(case)

    assert page.xpath("//td//mark/text()") == ["Tilly Doyle"]
    assert "Rosie" not in page.text_content()
    assert "liked reading" in copy


def test_the_copy_opens_only_for_a_manager_who_previewed_it(case):
    """The preview is what refuses a copy that is on hold."""
    _approve(case, SLIP, names=True)
    bare = f"/documents/{case.make_id(NAME)}/public-changes"
    refused = [
        case.exchange.visit("redaction", case.make_id("manager"), bare),
        _visit(case, edition="edition-earlier"),
        _visit(case, "reviewer"),
        _visit(case, "officer"),
    ]

    for answer in refused:
        assert answer.status_code in {403, 404, 409}
        assert "liked reading" not in answer.text


@pytest.mark.parametrize("names", [True, False])
def test_a_program_gets_the_same_for_the_receipt_of_the_preview(case, names):
    """It gets the author's words only if the manager may read them."""
    _approve(case, SLIP, names=names)
    manager, path = case.make_id("manager"), f"/documents/{case.make_id(NAME)}/public-changes"
    assert case.exchange.ask("redaction", manager, "GET", path).json["code"] == "copy-not-previewed"

    [edition] = case.ask_about(NAME, "officer", "GET")["editions"]
    receipt = give_receipt("preview", manager, case.id, edition["id"], case.exchange.vault)
    shown = case.ask("manager", "GET", path, query_string={"receipt": receipt})
    assert "liked reading" in " ".join(shown["pages"])
    assert shown["receipt"] not in {"", receipt}
    if names:
        [change] = shown["changes"]
        assert (change["words"], change["written"]) == ("Tilly Doyle", SLIP)
        assert "Tilly" not in change["published"]
    else:
        assert "Tilly" not in str(shown)
