"""The address book, asking everybody in it, and knowing who was told."""

import io
from dataclasses import replace
from types import SimpleNamespace

import lxml.html
import pytest
from openpyxl import Workbook
from openpyxl.styles import Font

from services.intake.domain.register_people import RegisteredPerson
from services.intake.domain.requests.asking import AgencyRequest
from services.intake.domain.requests.letter_names import mark_names, use_labels
from services.intake.people.guest import Guest
from services.intake.people.records import Agency, AgencyContact, Person
from shared.domain.access.policy import Role
from tests.build_once import SANDBOX
from tests.builders.intake import agency_requests as answering
from tests.builders.intake.agency_requests import ask
from tests.builders.intake.room import CHILD, LA

site, manager, case = answering.site, answering.manager, answering.case
NOBODY = "Nobody has been told"
ZOE = {"contact": "Zoë Hart", "email": "zoe@acorns.example", "mobile": "07700 900123"}
ROWS = [
    ["Our contacts"],
    [],
    ["Organisation", "Contact name", "E-mail", "Mobile", "Type"],
    ["Little Acorns", "Zoë Hart", ZOE["email"], 7700900123, "Education"],
    ["\u202alittle acorns", "", "Office <office@acorns.example>", "", ""],
]


@pytest.fixture
def nursery(site, manager):
    """An agency at which nobody has an account."""
    manager.send("/agencies", {"name": "Nursrey", "kind": "education"})
    return site.find(Agency, name="Nursrey")[0].id


def save_contact(person, agency, **changes):
    """Send the form for a contact."""
    return person.send(f"/agencies/{agency}/contacts", ZOE | changes, of="/agencies")


def read_fields(page):
    """What a browser would send of the page's form, untouched."""
    [form], sent = lxml.html.fromstring(page.text).xpath("//main//form"), {}
    for name, value in form.form_values():
        sent.setdefault(name, []).append(value)
    return sent


def import_sheet(site, manager, sheet):
    """Upload bytes, or paste text, to be read in the real sandbox."""
    site.sandbox.run = SANDBOX.run
    form = {"rows": sheet} if isinstance(sheet, str) else {"file": (io.BytesIO(sheet), "list")}
    return manager.send("/agencies/import", form, of="/agencies")


def build_workbook(*, struck=False):
    """The rows as a workbook."""
    book, saved = Workbook(), io.BytesIO()
    for row in ROWS:
        book.active.append(row)
    book.active["C4"].font = Font(strike=struck)
    book.save(saved)
    return saved.getvalue()


def test_one_press_asks_the_usual_list_by_account_and_by_link(site, manager, case, nursery):
    """Nothing is typed, and a contact added after the form was read gets no link."""
    for one in site.find(Agency, id=(nursery, site.agencies[0])):
        manager.send(f"/agencies/{one.id}", {"name": one.name, "kind": "other", "use": "usual"})
    save_contact(manager, nursery)
    form = manager.get(path := f"/cases/{case}/requests/new")
    assert ZOE["email"] in form.text
    save_contact(manager, nursery, email="unseen@example.org")
    page = manager.get(manager.send(path, read_fields(form)).location).text
    assert "2 agencies were asked" in page
    assert NOBODY not in page
    [guest] = site.find(Guest)
    [notice] = [one.body for one in site.events() if one.body.get("notice") == "guest-request"]
    assert (notice["people"], notice["due_on"]) == ([guest.id], "2026-12-14")
    page = manager.get(f"/requests/{guest.request}").text
    assert ZOE["email"] in page
    assert "No code can be texted" in page


def test_nobody_has_been_told_until_a_link_is_sent(site, manager, case, nursery):
    """The manager lands where the address can be given, and it is kept for the next case."""
    here = ask(site, manager, case, agencies=[*site.agencies, nursery]).location
    assert "2 agencies were asked" in manager.get(here).text
    assert NOBODY in manager.get(here).text
    assert manager.get(f"/cases/{case}").text.count(NOBODY) == 1
    assert [row.answer for row in site.find_returns(case).requests].count(NOBODY) == 1
    manager.send(f"{here}/link", {"name": "Zoë", "email": ZOE["email"], "keep": "yes"}, of=here)
    assert NOBODY not in manager.get(here).text
    assert ZOE["email"] in manager.get(f"/agencies/{nursery}").text


def test_an_email_that_could_not_go_tells_nobody(site, manager, case):
    """A failure heard after the success changes nothing; the agency sees none of this."""
    ask(site, manager, case)
    [request] = site.find(AgencyRequest)
    for sent, untold in ((False, True), (True, False), (False, False)):
        body = {"request": request.id, "person": f"per-{request.agency}", "sent": sent}
        with site.unit() as uow:
            site.service.consumers["request.emailed"](SimpleNamespace(body=body), uow)
        page = manager.get(f"/requests/{request.id}").text
        assert (NOBODY in page, "Email sent" in page) == (untold, not untold)
    assert "Who was told" not in site.officer().get(f"/requests/{request.id}").text


def test_a_chase_by_email_is_about_its_request(site, manager, case):
    """So it counts as telling the agency."""
    ask(site, manager, case)
    [request] = site.find(AgencyRequest)
    manager.send(f"/requests/{request.id}/chase", {"how": "email"})
    [notice] = [one.body for one in site.events() if one.body.get("notice") == "request-chased"]
    assert notice["about"] == request.id


@pytest.mark.parametrize("active", [True, False])
def test_an_officer_gets_no_link_even_when_shut_out(site, manager, case, active):
    """The address book is no way around an account."""
    save_contact(manager, site.agencies[0])
    [contact] = site.find(AgencyContact)
    with site.unit() as uow:
        officer = uow.get(Person, f"per-{contact.agency}")
        uow.save(replace(officer, email_index=contact.email_index, active=active))
    assert ask(site, manager, case, contacts=[contact.id]).status_code == 303
    assert not site.find(Guest)


def test_contacts_are_sealed_logged_and_closed_to_an_administrator(site, manager, nursery):
    """And only the administrator has a column for API tokens."""
    admin = site.browser(LA, Role.ADMINISTRATOR)
    assert save_contact(admin, nursery).status_code == 404
    assert admin.send("/agencies/import", {}, of="/agencies").status_code == 403
    assert save_contact(manager, nursery, email="zoe").status_code == 422
    save_contact(manager, nursery)
    save_contact(manager, nursery, mobile="07700 900124")
    [contact] = site.find(AgencyContact)
    for person in (admin, manager):
        page = person.get("/agencies").text.split("<main")[1]
        assert ("API tokens" in page, ZOE["email"] in page) == (person is admin, person is manager)
    manager.send(f"/agencies/{nursery}/contacts/remove", {"remove": contact.id}, of="/agencies")
    assert not site.find(AgencyContact)
    logged = [site.vault.logged(f"agency-contact-{what}") for what in ("added", "removed")]
    assert [len(one) for one in logged] == [2, 2]
    assert "acorns" not in repr((contact, logged, site.events()))


def test_an_agency_is_renamed_and_retired(site, manager, case, nursery):
    """Its request shows the new name, and it cannot be asked again."""
    here = ask(site, manager, case, agencies=[nursery]).location
    path, form = f"/agencies/{nursery}", {"name": "Nursery", "kind": "education", "use": "retired"}
    assert "already exists" in manager.send(path, form | {"name": "Agency 1"}).text
    manager.send(path, form)
    assert "Nursery" in manager.get(here).text
    assert "that are retired" in ask(site, manager, case, agencies=[nursery]).text
    assert site.vault.logged("agency-changed")[0].facts["renamed"] == 1


def test_a_sheet_is_imported_once_however_it_was_saved(site, manager):
    """A workbook, then the same as two kinds of CSV and as pasted cells."""
    assert import_sheet(site, manager, build_workbook()).status_code == 303
    [agency], contacts = site.find(Agency, usual=True), site.find(AgencyContact)
    assert (agency.name, agency.kind, len(contacts)) == ("Little Acorns", "education", 2)
    assert "+447700900123" in manager.get(f"/agencies/{agency.id}").text
    for separator, encoding in ((";", "cp1252"), (",", "utf-16"), ("\t", "")):
        text = "\r\n".join(separator.join(map(str, row)) for row in ROWS)
        import_sheet(site, manager, text.encode(encoding, "ignore") if encoding else text)
        assert "Rows that already existed: 2" in manager.get("/agencies").text
    assert site.find(AgencyContact) == contacts


def test_a_faulty_sheet_imports_nothing_and_names_the_row(site, manager):
    """Empty rows count, as in the spreadsheet."""
    for sheet, words in (
        ("Agency,Email\nA,a@example.org\n\nB,nobody", "Row 4: Enter an email"),
        ("A,a@example.org", "row of headings"),
        (build_workbook(struck=True), "Row 4 is hidden or crossed out"),
        (b"PK\x03\x04 cut short", "cannot be read"),
    ):
        assert words in import_sheet(site, manager, sheet).text
    assert not site.find(AgencyContact)


def test_a_registered_name_in_the_letter_is_marked_and_its_label_offered(site, manager, case):
    """Nothing goes until the manager has chosen."""
    letter = f"<b>All about {CHILD}"
    page = ask(site, manager, case, asked=letter).text
    assert f"&lt;b&gt;All about <mark>{CHILD}</mark>" in page
    offered = read_fields(ask(site, manager, case, asked=letter, use_labels="yes"))
    assert offered["asked"] == ["<b>All about Child A"]
    assert not site.find(AgencyRequest)
    assert ask(site, manager, case, asked=letter, keep_names="yes").status_code == 303


def test_only_a_name_of_one_person_becomes_a_label():
    """A shared surname and an ordinary word stay."""
    people = [
        RegisteredPerson("Child A", "", ("Will O'Neil",), None, ()),
        RegisteredPerson("Mother", "", ("Karen O'Neil",), None, ()),
    ]
    marked = mark_names("We will ask karen o'neil of Will's care. The O'Neil home.", people)
    assert use_labels(marked) == "We will ask Mother of Child A's care. The O'Neil home."
    assert marked[-2].labels == ("Child A", "Mother")
