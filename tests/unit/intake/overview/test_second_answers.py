"""Whoever is waited for has it on Today, and gets at most one email a day for a case."""

from dataclasses import replace
from datetime import timedelta

import pytest

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.cases import Case
from services.intake.people.handlers import directory
from services.intake.people.hashing import DirectoryKey
from services.intake.people.records import CaseMembership, Person
from shared.domain.access.policy import Role
from tests.builders.intake.case_start import REFERRAL
from tests.builders.intake.publications import Publishing
from tests.builders.intake.reviews import REVIEWER
from tests.builders.intake.room import ICB, LA, MANAGER, POLICE
from tests.builders.notification.notices import Posting
from tests.builders.notification.room import MailBox

READER = "per-reader"


@pytest.fixture
def at(tmp_path):
    """A commissioned review with a reviewer and a second reader."""
    made = Publishing(tmp_path)
    made.add_person(READER)
    with made.unit() as uow:
        for person, role in ((READER, Role.REDACTION_APPROVER), (REVIEWER, Role.REVIEWER)):
            made.desk.staff.grant(made.case, person, role, "", by=MANAGER, uow=uow)
    yield made
    made.close()


def test_the_second_reader_is_asked_about_a_reviewers_names_once_a_day(at, make_database):
    """It leaves Today with her answer."""
    post = Posting(at, make_database, lambda _: MailBox())
    [role] = at.find(CaseMembership, person=REVIEWER)
    address = f"/redaction/cases/{at.case}/reviewers/{REVIEWER}/names"
    for hours, emails in ((0, 1), (1, 1), (24, 2)):
        post.passes(hours * 3600 + 1)
        at.tell("names.awaited", membership=role.id, by=[MANAGER], waits=True)
        post.hears()
        assert len(post.room.deliveries(person=READER)) == emails
    assert address in at.browser(READER).get("/today").text
    assert address not in at.manager.get("/today").text
    at.tell("names.awaited", membership=role.id, by=[], waits=False)
    assert address not in at.browser(READER).get("/today").text


def test_the_others_are_asked_about_an_export_until_it_expires(at):
    """Whoever proposed it is not."""
    until = (at.clock.now() + timedelta(days=7)).isoformat()
    at.tell("export.awaited", by=[MANAGER], waits=True, until=until)
    address = f"/library/cases/{at.case}/export"
    assert at.told("export-to-agree") == [sorted([LA, ICB, POLICE])]
    assert address in at.browser(LA).get("/today").text
    assert address not in at.manager.get("/today").text
    at.clock.move(days=8)
    assert address not in at.browser(LA).get("/today").text


def test_the_others_are_asked_about_deleting_a_wrong_childs_file(at):
    """From the first yes to the second."""
    document = at.document(at.ask(at.case)[0])
    at.take_back(document)
    [breach] = at.find(CaseRecord, record_kind="data-breach")
    decided = {"outcome": "reported", "reference": "IC-1", "decided_at": at.clock.now().isoformat()}
    at.adds("breach-outcome", {"breach": breach.id, **decided})
    address = f"/cases/{at.case}/file-deletion"
    for person, asked in ((MANAGER, [LA, ICB]), (LA, [])):
        at.adds("file-deletion", {"document": document.id, "delete": "yes"}, person)
        todays = {who: at.browser(who).get("/today").text for who in (MANAGER, LA, ICB, READER)}
        assert [who for who, today in todays.items() if address in today] == asked


def test_the_manager_is_asked_about_a_link_to_a_colleagues_account(at):
    """An administrator made it, and it does not work without her."""
    at.add_person("per-admin", roles=(Role.ADMINISTRATOR.value,))
    with at.unit() as uow:
        uow.save(replace(uow.get(Person, MANAGER), totp_on=True))
        key = DirectoryKey(b"k" * 32)
        directory.invite(READER, uow=uow, key=key, clock=at.clock, by="per-admin")
    assert f"/cases/{at.case}/links/inv-" in at.manager.get("/today").text
    assert "/links/" not in at.browser(LA).get("/today").text


def test_every_manager_is_reminded_of_a_referral_until_one_takes_it(at):
    """On working days, from the day after it came."""
    for person in ("per-one", "per-two"):
        at.add_person(person, roles=(Role.MANAGER.value,))
    made = at.officer().api("POST", "/referrals", json=REFERRAL).json
    case = at.find(Case, reference=made["reference"])[0].id

    def count_reminders_after(days: int) -> int:
        at.clock.move(days=days)
        for tick in at.service.ticks:
            if "remind" in tick.name:
                tick.run()
        return len(at.told("referral-waiting"))

    assert [count_reminders_after(days) for days in (0, 1, 4)] == [0, 1, 1]
    assert at.told("referral-waiting") == [["per-one", "per-two"]]
    at.browser("per-one", Role.MANAGER).send(f"/cases/{case}/take-on", {}, of="/cases")
    assert count_reminders_after(2) == 1
