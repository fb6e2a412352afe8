"""What a restore closes stays closed in each service until a manager has decided."""

import re
from contextlib import closing
from datetime import UTC, datetime

import pytest

from services.commands.backup.credentials import end_credentials
from services.commands.backup.holds import place_holds
from services.commands.backup.references import skip_references
from services.hosting.composition import RECORDS
from services.intake.domain.cases import Case
from services.intake.people.records import CaseMembership, Invitation
from services.intake.review.handlers.national_review.pool import check_pool
from services.notification.domain.records import DeliveryState
from shared.domain.access.policy import Role
from shared.domain.ids import new_id
from shared.records.restore_holds import RestoreHold
from tests.builders.intake.publications import BLOG, CHECKS, FIRST, Publishing
from tests.builders.intake.room import POLICE
from tests.builders.intake.site import Site
from tests.builders.intake.taking_part import Family
from tests.builders.intake.writers import logged
from tests.builders.notification.notices import Posting
from tests.builders.notification.room import MailBox, send

PAGE = "/after-restore"
FILE = "/public/reviews/2027-1/download"


@pytest.fixture
def restore(make_database):
    """Places the holds on an intake, and answers their ids by kind and by what they are about."""

    def place(site, **units) -> dict[str, str]:
        for name in {"redaction", "storage", "notification"} - units.keys():
            units[name] = make_database(name, RECORDS[name])
        place_holds({"intake": site.units, **units}, site.clock.now())
        holds = [hold for hold in site.find(RestoreHold) if hold.what != "account"]
        return {key: hold.id for hold in holds for key in (hold.what, hold.about)}

    return place


@pytest.fixture
def at(tmp_path):
    """A commissioned review."""
    with closing(Publishing(tmp_path / "intake")) as site:
        yield site


def decide(scene, answers: dict[str, str]) -> int:
    """The status after the manager sends the case's form."""
    return scene.manager.send(f"/cases/{scene.case}{PAGE}", answers, of="/cases/new").status_code


def test_a_review_is_not_public_until_its_manager_reopens_it(at, restore):
    """No timer takes it down meanwhile, and no other answer or person opens it."""
    at.published()
    hold = restore(at)["publication"]
    at.sweep()
    assert PAGE in at.manager.get("/today").text
    assert hold in at.manager.get(PAGE).text
    assert hold not in at.browser(POLICE).get(PAGE).text
    elsewhere = f"/cases/{at.open_case()}{PAGE}"
    assert at.manager.send(elsewhere, {hold: "reopen"}, of=PAGE).status_code == 409
    assert decide(at, {hold: "perhaps"}) == 422
    assert at.is_gone()
    assert "paused" in at.public.get(FILE).text
    assert decide(at, {hold: "reopen"}) == 303
    assert decide(at, {hold: "end"}) == 409
    assert (at.public.get(FILE).data, at.mailed("taken-down")) == (FIRST, [])
    assert [one["what"] for one in logged(at, "reopened-after-restore")] == ["publication"]


@pytest.mark.parametrize("usual_form", [False, True])
def test_an_ended_review_stays_down(at, restore, usual_form):
    """The national bodies are told, and that version cannot be published again."""
    at.published()
    hold = restore(at)["publication"]
    if usual_form:
        at.adds("takedown", BLOG)
    else:
        decide(at, {hold: "end"})
    assert decide(at, {hold: "reopen"}) == 409
    assert at.is_gone()
    assert len(at.mailed("taken-down")) == 4
    assert "This version was taken down" in at.refused("publication", CHECKS)


@pytest.mark.parametrize("answer", ["reopen", "end"])
def test_links_sessions_and_roles_are_closed(tmp_path, restore, answer):
    """An advocate waits for the relative too, and no guest's session outlives the restore."""
    with closing(Site(tmp_path / "intake")) as site:
        family = Family(site)
        ann, mother = family.advocate(), family.mother
        holds = restore(site)
        assert mother.api("GET", f"/cases/{family.case}/messages").status_code == 401
        assert family.father.get(family.here).status_code == 403
        assert decide(family, {holds[family.guest().id]: "reopen"}) == 303
        assert (mother.get().status_code, ann.get().status_code) == (404, 404)
        assert decide(family, {holds[family.her]: answer, holds["per-father"]: answer}) == 303
        assert not mother.is_in
        answers = mother.get(), ann.get(), family.father.get(family.here)
        assert {one.status_code for one in answers} == {200 if answer == "reopen" else 404}


def test_the_page_begins_with_people_and_says_what_is_still_closed(tmp_path, restore):
    """A newer case with nobody shut out comes later, and relatives can be told apart."""
    with closing(Site(tmp_path / "intake")) as site:
        family = Family(site)
        newer = site.open_case()
        for role in site.find(CaseMembership, case=newer):
            if role.role != Role.MANAGER:
                with site.unit() as uow:
                    uow.remove(CaseMembership, role.id)
        holds = restore(site)
        page = family.manager.get(PAGE).text
        assert page.index(f'id="{family.case}"') < page.index(f'id="{newer}"')
        assert re.search(r"\(\S+@\S+\), relative \(Father A\)", page)
        decide(family, {holds[family.her]: "reopen"})
        assert re.search(r"still closed: [^<]*relative \(Father A\)", family.manager.get(PAGE).text)


def test_an_unused_invitation_ends(at):
    """It may have set a password since the backup."""
    sent = {"name": "Ann Okoye", "email": "ann@example.org", "role": "reviewer"}
    made = at.manager.api("POST", f"/cases/{at.case}/invitations", json=sent)
    assert at.find(Invitation, used_at=None), made.text
    end_credentials({"intake": at.units}, at.clock.now())
    assert not at.find(Invitation, used_at=None)


@pytest.mark.parametrize("answer", ["reopen", "end"])
def test_the_secretariat_decides_on_the_pool(at, restore, answer):
    """Until then the public list is empty."""
    at.into_pool("Ann Okoye")
    check_pool(at.units, at.desk)
    at.add_person("per-panel")
    hold = restore(at)["pool-entry"]
    assert decide(at, {hold: "reopen"}) == 409
    assert "Okoye" not in at.public.get("/public/reviewers.json").text
    at.browser("per-panel", Role.PANEL).send(f"/reviewer-pool{PAGE}", {hold: answer}, of=PAGE)
    assert not at.find(RestoreHold, id=hold)
    assert ("Okoye" in at.public.get("/public/reviewers.json").text) is (answer == "reopen")


@pytest.mark.parametrize(("answer", "state"), [("reopen", "sent"), ("end", "stuck")])
def test_mail_that_was_on_its_way_waits(at, restore, make_database, answer, state):
    """Even mail that was only an event in the backup."""
    posting = Posting(at, make_database, lambda _clock: MailBox())
    send(at)
    hold = restore(at, notification=posting.room.units)["mail"]
    posting.passes()
    assert {one.state for one in posting.room.deliveries()} == {DeliveryState.WAITING}
    decide(at, {hold: answer})
    posting.room.again(*at.events("restore-hold.decided"))
    posting.passes()
    assert [one for _, one in posting.states()] == [state] * 3


def test_case_references_skip_the_cases_that_only_the_keyring_knows(tmp_path):
    """With none lost there is no gap, and a second restore skips no more."""
    with closing(Site(tmp_path)) as site:
        site.clock.at = datetime.now(UTC)  # ids take the real time
        keys, numbers = ["directory", site.open_case()], []
        for lost in (0, 2, 0):
            keys += [new_id("case") for _ in range(lost)]
            with site.unit() as uow:
                skip_references([*keys, f"{keys[-1]}-sources"], site.clock.now(), uow)
            keys.append(site.open_case())
            numbers.append(site.get(Case, keys[-1]).reference[-4:])
    assert numbers == ["0002", "0005", "0006"]


def test_publication_numbers_skip_by_the_time_of_the_restore(at):
    """One case and 48 hours."""
    with at.unit() as uow:
        skip_references([at.case], datetime(2027, 1, 3, tzinfo=UTC), uow)
    at.published()
    assert [one["number"] for one in at.listed()] == ["2027-50"]
