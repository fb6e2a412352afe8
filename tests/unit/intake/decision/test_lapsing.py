"""A removed signatory's signature lapses until the pack leaves. Some people cannot leave."""

import json
from dataclasses import replace

import pytest

from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.decision.decisions import Decision, DecisionState, Seat
from services.intake.handlers.deadlines import timeline
from services.intake.handlers.desk import SERVICE
from services.intake.people.handlers import directory
from services.intake.people.records import CaseMembership, Person
from services.intake.review.handlers.decision import signing
from services.intake.review.handlers.team import seating
from shared.contracts.envelope import Event
from shared.domain.access.policy import Role
from shared.domain.errors import Conflict
from shared.ports.vault import Actor, ObjectContext
from tests.builders.intake.room import ICB, LA, MANAGER, POLICE
from tests.builders.intake.site import Site

REAL = "per-real"


class Signing(Site):
    """A decision that the wrong person has signed for the police. The real one is appointed too."""

    def __init__(self, folder, *, cross_border: bool = False) -> None:
        super().__init__(folder)
        self.case, self.manager = self.open_case(), self.browser(MANAGER, Role.MANAGER)
        self.notify(self.case)
        self.appoint_all(self.case)
        self.add_person(REAL)
        with self.unit() as uow:
            if cross_border:
                seating.add_seat(self.case, Seat.POLICE, "Other", by=MANAGER, **self.ports(uow))
            given = {"number": 1 + cross_border, "by": MANAGER, **self.ports(uow)}
            signing.appoint(self.case, REAL, Seat.POLICE, **given)
        self.version = self.open_for_signature(self.case)
        self.signs(POLICE)

    def signs(self, *people: str) -> None:
        """Each signs, a minute after the last step."""
        for person in people:
            self.clock.move(minutes=1)
            self.sign(self.version, person)

    def role_of(self, person: str) -> str:
        """The id of somebody's role on the case."""
        return self.find(CaseMembership, case=self.case, person=person)[0].id

    def remove(self, person: str):
        """The manager removes somebody through the API."""
        return self.manager.api("DELETE", f"/cases/{self.case}/members/{self.role_of(person)}")

    def hears_that_the_pack_left(self) -> None:
        """Notification says that it emailed the pack."""
        now = self.clock.now()
        body = {"decision": self.version.decision, "pack": "pack-1", "sent_at": now.isoformat()}
        sent = Event("evt-1", "panel.pack-sent", 1, "notification", now, self.case, "p", 1, body)
        with self.unit() as uow:
            self.service.consumers[sent.type](sent, uow)

    @property
    def state(self) -> DecisionState:
        """Where the decision stands."""
        return self.get(Decision, self.version.decision).state

    def is_commissioned(self) -> bool:
        """Whether the deadlines count a review as decided."""
        with self.units() as uow:
            return timeline(self.case, uow).fact(FactKind.LCSPR_DECIDED) is not None

    def list_signers(self) -> set[str]:
        """Whose signatures the last completed pack was given."""
        body = self.events("decision.completed")[-1].body
        place = ObjectContext(self.case, body["decision"], body["version"], "receipt")
        sealed = json.loads(self.vault.read(body["signatures"], place, Actor("test", "test")))
        return {signature["person"] for signature in sealed["signatures"]}


@pytest.fixture
def at(tmp_path):
    """The case."""
    made = Signing(tmp_path)
    yield made
    made.close()


def test_the_manager_is_told_first_and_the_real_signatory_gets_a_form(at):
    """The other signatures stand, and complete nothing."""
    at.signs(LA)
    people = f"/cases/{at.case}/people"
    remove = f"{people}/{at.role_of(POLICE)}/revoke"
    assert "no longer counts" in at.manager.send(remove, {}, of=people).text
    assert at.get(CaseMembership, at.role_of(POLICE)).revoked_at is None
    assert at.manager.send(remove, {"lapse": "yes"}, of=people).status_code == 303
    assert at.events("decision.opened-for-signature")[-1].body["people"] == [REAL]
    assert "Sign for: Police" in at.browser(REAL).get(f"/cases/{at.case}/decision").text
    at.signs(ICB)
    assert at.state is DecisionState.OPEN
    at.signs(REAL)
    assert at.list_signers() == {LA, ICB, REAL}


def test_a_complete_decision_opens_again_until_its_pack_has_left(at):
    """Its pack is stopped, and no review counts as commissioned meanwhile."""
    at.signs(LA, ICB)
    assert at.remove(POLICE).status_code == 204
    assert (at.state, at.is_commissioned()) == (DecisionState.OPEN, False)
    [stopped], [completed] = at.events("signatures.lapsed"), at.events("decision.completed")
    assert stopped.body["signatures"] == completed.body["signatures"]
    at.signs(REAL)
    assert (at.list_signers(), at.is_commissioned()) == ({LA, ICB, REAL}, True)
    at.hears_that_the_pack_left()
    at.remove(REAL)
    assert at.state is DecisionState.COMPLETE


def test_a_pack_that_left_at_that_moment_keeps_its_signatures(at):
    """The record shows what the Panel holds."""
    at.signs(LA, ICB)
    at.remove(POLICE)
    at.hears_that_the_pack_left()
    assert (at.state, at.is_commissioned()) == (DecisionState.COMPLETE, True)
    shown = at.manager.api("GET", f"/cases/{at.case}/decision").json
    assert [signature["state"] for signature in shown["signatures"]] == ["signed"] * 3


@pytest.mark.parametrize(("by", "state"), [(SERVICE, "complete"), (MANAGER, "open")])
def test_only_a_managers_removal_counts_also_one_from_before(at, by, state):
    """Lockgate itself ends a deputy's role with the leave."""
    at.clock.move(minutes=1)
    with at.unit() as uow:
        directory.revoke(at.role_of(POLICE), uow=uow, vault=at.vault, clock=at.clock, by=by)
    at.signs(LA, ICB)
    assert at.state == state


def test_a_partner_is_not_removed_from_a_pack_that_waits(tmp_path):
    """The pack would leave with the removed signatory's name, or without his dissent."""
    at = Signing(tmp_path, cross_border=True)
    at.signs(LA, ICB, REAL)
    answer = at.manager.api("POST", f"/cases/{at.case}/seats/remove", json={"seat": "police-2"})
    at.close()
    assert answer.json["code"] == "signing-begun"


def test_the_last_manager_names_another_first(at):
    """On the page and in the API."""
    people = f"/cases/{at.case}/people"
    refused = at.manager.send(f"{people}/{at.role_of(MANAGER)}/revoke", {}, of=people)
    assert "only manager of this case" in refused.text
    assert at.remove(MANAGER).json["code"] == "last-manager"
    at.add_person("per-next")
    with at.unit() as uow:
        at.desk.staff.grant(at.case, "per-next", Role.MANAGER, "", by=MANAGER, uow=uow)
    assert at.remove(MANAGER).status_code == 204


def test_the_last_administrator_names_another_first(at):
    """Somebody who cannot sign in yet does not count."""
    for person in ("per-admin", "per-next"):
        at.add_person(person, roles=(Role.ADMINISTRATOR.value,))

    def step_down() -> None:
        with at.unit() as uow:
            directory.change_roles("per-admin", (), "", uow=uow, vault=at.vault, by="per-admin")

    with pytest.raises(Conflict, match="only administrator"):
        step_down()
    with at.unit() as uow:
        uow.save(replace(uow.get(Person, "per-next"), password_hash="set"))
    step_down()
