"""A brought-in folder is moved to the right agency, or is the partnership's own records."""

from dataclasses import replace
from types import SimpleNamespace

import click
import pytest

from services.commands.existing_cases.bring_in import _choose_agencies
from services.intake.domain.documents.accepted import Document, DocumentName, DocumentState
from services.intake.domain.requests.asking import AgencyRequest, RequestState
from services.intake.handlers.documents import checking
from services.intake.handlers.documents.uploads import abandon_old
from services.intake.people.records import Agency, AgencyKind
from shared.domain.access.policy import Role
from shared.unlocking.client import fingerprint_file
from tests.builders.intake.folders import announce, bring_in, read_account, send_bytes
from tests.builders.intake.room import MANAGER

OWN_RECORDS = "partnership-records"
PATH, NOTES = "Returns/notes.txt", b"Seen."


@pytest.fixture
def manager(site):
    """Signed in. The first agency is a hospital and the second the police."""
    with site.unit() as uow:
        for agency, kind in zip(
            site.agencies, (AgencyKind.HEALTH, AgencyKind.POLICE), strict=False
        ):
            uow.save(replace(uow.get(Agency, agency), kind=kind))
    return site.browser(MANAGER, Role.MANAGER)


def _list_in_force(site):
    documents = site.find(Document, state=DocumentState.ACCEPTED, order_by="accepted_at")
    return [(file.agency, site.find(DocumentName, id=file.id)[0].called) for file in documents]


@pytest.mark.parametrize("fingerprint", ["k", "of another computer"])
def test_a_folder_that_is_given_again_for_another_agency_is_moved(site, manager, fingerprint):
    """It is a new version, so that redaction keeps its decisions and closes the old copies."""
    case, (hospital, police) = site.open_case(), site.agencies[:2]
    misfiled = bring_in(manager, case, PATH, NOTES, hospital)
    for _ in range(2):
        moved = bring_in(manager, case, PATH, NOTES, police, fingerprint)

    assert read_account(manager, case) == [(PATH, "TAKEN", police)]
    assert _list_in_force(site) == [(police, "P-01 Police return")]
    [replaced] = site.events("document.replaced")
    accepted = site.events("document.accepted")[-1].body
    assert replaced.body["document"] == accepted["replaces"] == misfiled["document"]
    assert (accepted["document"], accepted["agency"]) == (moved["document"], police)
    states = {request.agency: request.state for request in site.find(AgencyRequest)}
    assert states == {hospital: RequestState.CANCELLED, police: RequestState.ANSWERED}
    [entry] = site.vault.logged("document-moved")
    assert (entry.facts["actor"], entry.facts["from_agency"]) == (MANAGER, hospital)
    assert "Moved from" in manager.get(f"/cases/{case}/folder").text

    bring_in(manager, case, PATH, NOTES, hospital)
    assert read_account(manager, case) == [(PATH, "TAKEN", hospital)]
    assert _list_in_force(site) == [(hospital, "H-02 Health return")]


def test_other_bytes_at_the_same_path_move_nothing(site, manager):
    """Two agencies' folders were dropped one at a time."""
    case, (hospital, police) = site.open_case(), site.agencies[:2]
    bring_in(manager, case, PATH, b"Seen.", hospital, "first")
    bring_in(manager, case, PATH, b"Rung.", police, "second")
    assert [agency for agency, _ in _list_in_force(site)] == [hospital, police]


def test_a_file_that_only_repeated_a_misfiled_one_is_taken_after_the_move(site, manager):
    """Both agencies held the same letter."""
    case, (hospital, police) = site.open_case(), site.agencies[:2]
    for first_agency in (hospital, police):
        bring_in(manager, case, "a/letter.txt", NOTES, first_agency)
        bring_in(manager, case, "b/letter.txt", NOTES, hospital)
    assert read_account(manager, case) == [
        ("a/letter.txt", "TAKEN", police),
        ("b/letter.txt", "TAKEN", hospital),
    ]


def test_a_file_leaves_the_wrong_agency_though_the_right_one_has_its_bytes(site, manager):
    """Refused as a repeat, it would stay misfiled."""
    case, (hospital, police) = site.open_case(), site.agencies[:2]
    bring_in(manager, case, "Police/letter.txt", NOTES, police)
    for agency in (hospital, police):
        bring_in(manager, case, PATH, NOTES, agency)
    assert {agency for agency, _ in _list_in_force(site)} == {police}


def test_an_unfinished_upload_for_the_wrong_agency_is_given_up(site, manager):
    """It waited for its check while the manager corrected her choice."""
    case, (hospital, police) = site.open_case(), site.agencies[:2]
    send_bytes(manager, announce(manager, case, PATH, NOTES, hospital), NOTES)
    bring_in(manager, case, PATH, NOTES, police)
    assert [document.agency for document in site.find(Document)] == [police]
    assert site.find(AgencyRequest, agency=hospital)[0].state is RequestState.CANCELLED


def test_a_wrong_childs_file_is_closed_for_the_agency_that_it_moves_to(site, manager):
    """So is that agency's identical file, which was only held."""
    case, (hospital, police) = site.open_case(), site.agencies[:2]
    wrong = bring_in(manager, case, PATH, NOTES, hospital)
    bring_in(manager, case, "Police/letter.txt", NOTES, police)
    manager.api("POST", f"/documents/{wrong['document']}/withdraw", json={"reason": "wrong-child"})
    bring_in(manager, case, PATH, NOTES, police)
    assert [document.withdraw_reason for document in site.find(Document)] == ["wrong-child"] * 2
    assert site.events("wrong-file.decided")[-1].body["agency"] == police


def test_a_move_that_dies_before_its_commit_is_made_once(site, manager, monkeypatch):
    """Until then the file is whole where it was."""
    case, (hospital, police) = site.open_case(), site.agencies[:2]
    bring_in(manager, case, PATH, NOTES, hospital)

    def die(*_):
        raise SystemExit

    with monkeypatch.context() as patch, pytest.raises(SystemExit):  # noqa: PT012
        patch.setattr(checking, "settle_twins", die)
        bring_in(manager, case, PATH, NOTES, police)
    assert _list_in_force(site) == [(hospital, "H-01 Health return")]

    for _ in range(2):
        with site.unit() as uow:
            site.service.consumers["upload.received"](site.events("upload.received")[-1], uow)
    assert _list_in_force(site) == [(police, "P-01 Police return")]
    assert len(site.vault.logged("document-moved")) == 1


def test_the_partnerships_own_records_need_no_agency(site, manager):
    """Redaction is not told that the partnership wrote them, so they are redacted as records."""
    case, hospital = site.open_case(), site.agencies[0]
    agencies = site.find(Agency)
    minutes = bring_in(manager, case, "Minutes/May.txt", NOTES, OWN_RECORDS)

    assert read_account(manager, case) == [("Minutes/May.txt", "TAKEN", OWN_RECORDS)]
    assert _list_in_force(site) == [(OWN_RECORDS, "S-01 Partnership record")]
    assert (site.find(Agency), site.find(AgencyRequest)) == (agencies, [])
    assert site.events("document.accepted")[0].body["agency"] != "partnership"
    assert not site.events("document.written")
    withdrawal = f"/documents/{minutes['document']}/withdraw"
    assert withdrawal in manager.get(f"/cases/{case}/folder").text
    for page in (withdrawal, f"/cases/{case}", f"/cases/{case}/record", "/today"):
        assert manager.get(page).status_code == 200

    bring_in(manager, case, "Minutes/May.txt", NOTES, hospital)
    assert _list_in_force(site) == [(hospital, "H-01 Health return")]


def test_a_protected_record_of_the_partnerships_waits_for_its_password(site, manager):
    """It answers no request. If no password comes, only the manager is told."""
    protected = checking.Inspection("pdf", refusal="file-encrypted", protected=True)
    checkers = checking.Checkers(
        site.scanner.scan,
        lambda *_: protected,
        unlock=lambda file, *_: {fingerprint_file(file): None},
    )
    case = site.open_case()
    upload = announce(manager, case, "Minutes/May.pdf", NOTES, OWN_RECORDS)
    send_bytes(manager, upload, NOTES)
    with site.unit() as uow:
        checking.check_upload(upload["id"], units=site.units, checkers=checkers, **site.ports(uow))
    assert manager.get(f"/uploads/{upload['id']}/password-for-agency").status_code == 200
    site.clock.move(days=9)
    with site.unit() as uow:
        abandon_old([upload["id"]], **site.ports(uow))
    assert read_account(manager, case) == [("Minutes/May.pdf", "REFUSED", OWN_RECORDS)]
    assert site.events("case.notice")[-1].body["notice"] == "folder-file-given-up"


def test_the_command_line_assigns_no_nested_folder_unasked(site, manager, monkeypatch):
    """An option covers everything under its folder, except what a deeper option covers."""

    def call(method, path, **given):
        return manager.api(method, path.removeprefix("/api/v1"), **given).json

    monkeypatch.setattr(click, "confirm", lambda *_, **__: True)
    player = SimpleNamespace(api=call)
    health = call("POST", "/agencies", json={"name": "Health", "kind": "health"})["id"]
    folders = ["Health", "Health/GP", "Minutes/2024", "Returns/Flats", "Returns/School", "x/Health"]
    entries = [f"{folder}/note.txt" for folder in folders] + ["loose.txt"]
    chosen = {"Minutes": OWN_RECORDS, "Returns": "Flats:housing", "Returns/School/": ""}

    with pytest.raises(click.UsageError, match='Health/GP: no agency is called "GP"'):
        _choose_agencies(player, entries, chosen)
    assert site.find(Agency, name="Flats") == []

    agencies = _choose_agencies(player, entries, chosen | {"Health": "Health"})
    [flats] = site.find(Agency, name="Flats")
    assert agencies == {
        "Health": health,
        "Health/GP": health,
        "Minutes/2024": OWN_RECORDS,
        "Returns/Flats": flats.id,
        "Returns/School": "",
        "x/Health": health,
        ".": "",
    }
