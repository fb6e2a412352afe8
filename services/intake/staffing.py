"""Who does what on a case, read from the people feature's own records."""

from collections.abc import Collection
from dataclasses import dataclass

from services.intake.domain.decision.decisions import Seat
from services.intake.domain.documents.accepted import OWN_RECORDS, OWN_RECORDS_NAME, PARTNERSHIP
from services.intake.people.handlers import directory
from services.intake.people.records import Agency, CaseMembership, Person
from services.intake.review.handlers.seats import appointment_of
from shared.domain.access.policy import Role
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault


@dataclass(frozen=True, slots=True)
class PeopleStaff:
    """The Staff port over people's records. A signatory has a seat once appointed to one."""

    vault: Vault
    clock: Clock

    def managers(self, case: str, uow: UnitOfWork) -> tuple[str, ...]:
        """The people who manage this case now."""
        return self._holding(case, Role.MANAGER, uow)

    def list_all_managers(self, uow: UnitOfWork) -> tuple[str, ...]:
        """Return the partnership's active managers, whatever their cases."""
        people = uow.find(Person, active=True, order_by="id")
        return tuple(person.id for person in people if Role.MANAGER in person.roles)

    def managed(self, cases: Collection[str], uow: UnitOfWork) -> frozenset[str]:
        """Those of these cases that somebody manages now."""
        manager = Role.MANAGER.value
        held = uow.tally(
            CaseMembership, ("case", "person"), case=tuple(cases), role=manager, revoked_at=None
        )
        active = uow.tally(Person, ("id",), id=tuple({person for _, person in held}), active=True)
        return frozenset(case for case, person in held if (person,) in active)

    def officers(self, agency: str, uow: UnitOfWork) -> tuple[str, ...]:
        """The active records officers of an agency."""
        return tuple(directory.officers_of(agency, uow=uow))

    def signatories(self, case: str, uow: UnitOfWork) -> tuple[tuple[str, Seat], ...]:
        """Everybody who is a signatory on this case now and was appointed to a seat."""
        found = []
        for person in self._holding(case, Role.SIGNATORY, uow):
            appointment = appointment_of(case, person, uow)
            if appointment:
                found.append((person, appointment.seat))
        return tuple(found)

    def agency_name(self, agency: str, uow: UnitOfWork) -> str:
        """What an agency is called; raises Invalid ``agency-missing``."""
        return uow.get(Agency, agency).name

    def agency_names(self, agencies: Collection[str], uow: UnitOfWork) -> dict[str, str]:
        """What several are called."""
        names = {PARTNERSHIP: "The partnership", OWN_RECORDS: OWN_RECORDS_NAME}
        own = {key: name for key, name in names.items() if key in agencies}
        return own | {one.id: one.name for one in uow.find(Agency, id=tuple(agencies))}

    def person_names(self, people: Collection[str], uow: UnitOfWork) -> dict[str, str]:
        """What people are called on pages; an id that is nobody's is shown as it is."""
        return directory.names_of(people, uow=uow, vault=self.vault)

    def grant(
        self, case: str, person: str, role: Role, audience: str, *, by: str, uow: UnitOfWork
    ) -> None:
        """Grant the role on the case unless the person holds it already."""
        held = uow.count(CaseMembership, case=case, person=person, role=role.value, revoked_at=None)
        if not held:
            directory.grant(
                case,
                person,
                role.value,
                audience=audience,
                uow=uow,
                vault=self.vault,
                clock=self.clock,
                by=by,
            )

    def _holding(self, case: str, role: Role, uow: UnitOfWork) -> tuple[str, ...]:
        found = uow.find(CaseMembership, case=case, role=role.value, revoked_at=None)
        active = uow.find(Person, id=[one.person for one in found], active=True) if found else []
        return tuple(sorted(one.id for one in active))
