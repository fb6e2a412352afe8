"""The partnership's standing team. A place on it opens nothing: only roles on cases do."""

from dataclasses import dataclass
from datetime import date, datetime

from services.intake.domain.decision.decisions import Seat


@dataclass(frozen=True, slots=True)
class TeamMember:
    """One person's place on the team; a partner's has the code of a ``seat``.

    It counts only on the cases of the managers in ``agreed_by``, because an administrator can
    invent a manager. A deputy has the role and seat of the person ``deputy_for``, during the leave,
    where a manager is also in ``days_agreed_by``. ``account_roles`` are all the roles everywhere
    that the person has held since ``added_at``, which is unknown for a place stored before 0.4.0.
    """

    id: str
    person: str
    role: str
    seat: str = ""
    delegate: bool = False
    sealed_post: bytes | None = None
    deputy_for: str = ""
    leave_from: date | None = None
    leave_until: date | None = None
    added_by: str = ""
    agreed_by: tuple[str, ...] = ()
    revision: int = 0
    days_agreed_by: tuple[str, ...] = ()
    account_roles: tuple[str, ...] = ()
    added_at: datetime | None = None

    @property
    def place(self) -> tuple[str, str, str, str]:
        """What makes two entries the same place: the later one replaces the earlier."""
        return self.person, self.role, self.seat, self.deputy_for

    def has_agreement_of(self, manager: str) -> bool:
        """Whether this manager entered or agreed to the place, and for a deputy to its days."""
        knows_days = not self.deputy_for or manager in (self.added_by, *self.days_agreed_by)
        return manager in self.agreed_by and knows_days

    def is_within(self, agreed: TeamMember) -> bool:
        """Whether this gives nothing that ``agreed`` does not: no other place, day or authority."""
        days = [day for day in (self.leave_from, self.leave_until) if day]
        return (
            self.place == agreed.place
            and (self.delegate or not agreed.delegate)
            and all(map(agreed.stands_in_on, days))
        )

    def stands_in_on(self, day: date) -> bool:
        """Whether this is a deputy and the day is one of the leave."""
        first, last = self.leave_from, self.leave_until
        return first is not None and last is not None and first <= day <= last


@dataclass(frozen=True, slots=True)
class TeamSeat:
    """A seat with a named organisation, which new cases start with; ``id`` is the seat's code."""

    id: str
    partner: Seat
    number: int
    sealed_body: bytes


@dataclass(frozen=True, slots=True)
class LeaveCover:
    """A role that a deputy was given on one case for one leave; ``id`` is the membership's."""

    id: str
    member: str
    case: str
    appointment: str


@dataclass(frozen=True, slots=True)
class FormerMember:
    """A place that was taken away. It guards the account for a while, as a role on a case does."""

    id: str
    person: str
    agreed_by: tuple[str, ...]
    removed_at: datetime
