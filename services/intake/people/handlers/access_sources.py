"""Limits a role on a case, or a guest's link, to what its source allows now."""

from services.intake.domain.cases import Case, CaseState
from services.intake.domain.documents.accepted import ReleaseNote
from services.intake.people.guest import Guest
from services.intake.people.records import Person
from services.intake.people.relatives import Advocate
from shared.domain.access import derived_access
from shared.domain.access.derived_access import Access
from shared.domain.access.policy import Membership, Role
from shared.domain.copies.audience import AudienceKind
from shared.ports.unit_of_work import UnitOfWork
from shared.records.restore_holds import RestoreHold, is_person_held

_READERS = (Role.REVIEWER, Role.FAMILY, Role.PANEL)
_ROLE_REMOVED = "membership-revoked"


def find_recalled_roles(
    person: str, held: frozenset[Membership], uow: UnitOfWork
) -> frozenset[Membership]:
    """Those of a person's roles whose release is recalled, or held after a restore.

    Expiry suspends no role: a review outlasts a release, and a reader can ask for more time.
    """
    readers = [one for one in held if one.role in _READERS]
    if not readers:
        return frozenset()
    notes = uow.find(ReleaseNote, case=[one.case for one in readers], person=person)
    recalled = {(one.case, one.audience) for one in notes if _is_recall(one)}
    paused = {one.case for one in uow.find(RestoreHold, about=person)}

    def is_open(role: Membership) -> bool:
        audience = AudienceKind.PANEL.value if role.role is Role.PANEL else role.audience
        release = Access(open=(role.case, audience) not in recalled and role.case not in paused)
        return derived_access.limit_to_source(Access(), release).open

    return frozenset(one for one in readers if not is_open(one))


def compute_link_access(guest: Guest, uow: UnitOfWork) -> Access:
    """Whether a guest's link, codes and sessions work, and until when."""
    paused = uow.count(RestoreHold, about=guest.id) > 0
    own = Access(open=guest.revoked_at is None and not paused, until=guest.expires_at)
    access = derived_access.limit_to_source(own, Access(open=not is_destroyed(guest.case, uow)))
    for advocate in uow.find(Advocate, id=guest.id):
        relative = compute_relative_access(guest.case, advocate.relative, uow)
        access = derived_access.limit_to_source(access, relative)
    return access


def compute_relative_access(case: str, person: str, uow: UnitOfWork) -> Access:
    """What a relative can pass on to an advocate: nothing while recalled, held or shut out."""
    recalled = any(map(_is_recall, uow.find(ReleaseNote, case=case, person=person)))
    is_open = (
        uow.get(Person, person).active and not recalled and not is_person_held(case, person, uow)
    )
    links = uow.find(Guest, id=person)
    return Access(is_open, links[0].expires_at) if links else Access(is_open)


def is_active(person: Person, uow: UnitOfWork) -> bool:
    """Whether a person's sessions count; a guest's only while their link is not closed."""
    links = () if person.password_hash else uow.find(Guest, id=person.id)
    return person.active and all(compute_link_access(one, uow).open for one in links)


def is_destroyed(case: str, uow: UnitOfWork) -> bool:
    """Whether the case's keys were erased."""
    return uow.count(Case, id=case, state=CaseState.DESTROYED) > 0


def _is_recall(note: ReleaseNote) -> bool:
    """The recall that followed the removal of a role does not suspend a role given later."""
    return note.recalled_at is not None and note.reason != _ROLE_REMOVED
