"""What the front desk keeps. Names and addresses rest sealed; secrets rest only as digests."""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from services.intake.people.guest import Guest
from services.intake.people.relatives import Advocate, EmailChoice
from services.intake.people.team import FormerMember, LeaveCover, TeamMember, TeamSeat
from shared.ports.records import Record
from shared.records import restore_holds


class AgencyKind(StrEnum):
    """What sort of body an agency is."""

    LOCAL_AUTHORITY = "local-authority"
    INTEGRATED_CARE_BOARD = "integrated-care-board"
    POLICE = "police"
    HEALTH = "health"
    EDUCATION = "education"
    PROBATION = "probation"
    HOUSING = "housing"
    VOLUNTARY = "voluntary"
    OTHER = "other"


@dataclass(frozen=True, slots=True)
class Agency:
    """A public body or organisation that holds records. Its name is public."""

    id: str
    name: str
    kind: AgencyKind
    active: bool
    added_at: datetime
    revision: int = 0
    usual: bool = False
    """Whether it is on the list of agencies that each case usually asks."""


@dataclass(frozen=True, slots=True)
class AgencyContact:
    """Somebody who gets a link to an agency's requests. A change makes a record with a new id."""

    id: str
    agency: str
    email_index: str
    sealed_details: bytes
    saved_by: str
    saved_at: datetime


ENDED_PASSWORD = "ended"  # noqa: S105 - no password fits it
"""In place of a hash. Unlike an empty one, it keeps the rules that protect an account in use."""


@dataclass(frozen=True, slots=True)
class Person:
    """Someone who may sign in.

    ``access_revision`` grows with every change of roles, agency or standing and with every
    sign-out, so that access tokens made before are worth nothing. ``email_index`` is a keyed
    digest, to find a person by address without keeping it readable. ``totp_step`` is the last time
    step whose code was used. ``recovery`` holds digests of unused codes. An empty
    ``password_hash`` means that the invitation was not taken up.
    """

    id: str
    sealed_name: bytes
    sealed_email: bytes
    email_index: str
    roles: tuple[str, ...]
    agency: str
    active: bool
    added_at: datetime
    access_revision: int = 1
    contact_revision: int = 1
    password_hash: str = ""
    sealed_totp: bytes = b""
    totp_on: bool = False
    totp_step: int = 0
    recovery: tuple[str, ...] = ()
    revision: int = 0
    sealed_under: str = "directory"
    """Whose key seals name and address: the directory's, or for a guest their case's."""

    @property
    def usable_hash(self) -> str:
        """The hash to check a password against; empty if they need a link first."""
        return "" if self.password_hash == ENDED_PASSWORD else self.password_hash


@dataclass(frozen=True, slots=True)
class CaseMembership:
    """A role held on one case, with who gave and took it."""

    id: str
    case: str
    person: str
    role: str
    audience: str
    granted_at: datetime
    granted_by: str
    revoked_at: datetime | None = None
    revoked_by: str = ""
    revision: int = 0


@dataclass(frozen=True, slots=True)
class Session:
    """One sign-in on one device. ``digest`` is of the cookie's secret."""

    id: str
    person: str
    digest: str
    began_at: datetime
    seen_at: datetime
    ends_at: datetime
    ended_at: datetime | None = None
    revision: int = 0


@dataclass(frozen=True, slots=True)
class KnownDevice:
    """A browser that completed a sign-in of this person before; it has a throttle of its own."""

    id: str
    person: str
    digest: str
    seen_at: datetime


@dataclass(frozen=True, slots=True)
class Invitation:
    """A link by which one person sets a password, once.

    With a ``case`` it was made by a manager of that case, and emailed without being shown.
    """

    id: str
    person: str
    digest: str
    expires_at: datetime
    made_by: str
    used_at: datetime | None = None
    revision: int = 0
    case: str | None = None


@dataclass(frozen=True, slots=True)
class LinkAgreement:
    """A second person's word, for one case, that an invitation may be used."""

    id: str
    link: str
    case: str
    agreed_by: str
    agreed_at: datetime


@dataclass(frozen=True, slots=True)
class WorkAccount:
    """A person's account at the identity provider; ``id`` is a keyed digest of issuer and subject.

    It counts while their account was reset ``resets`` times and no more. ``only`` says that they
    know no password and have no app.
    """

    id: str
    person: str
    connected_at: datetime
    resets: int
    only: bool


class Change(StrEnum):
    """What can happen to an account that others should know of."""

    LINK_MADE = "link-made"
    LINK_AGREED = "link-agreed"
    LINK_STOPPED = "link-stopped"
    FIRST_PASSWORD = "first-password"  # noqa: S105 - the name of a change
    RESET = "reset"
    CONTACT_CHANGED = "contact-changed"
    SHUT_OUT = "shut-out"
    LET_IN = "let-in"
    OFFICER_ADDED = "officer-added"
    CASE_TAKEN_ON = "case-taken-on"
    WORK_ACCOUNT = "work-account"
    GUEST_ADDED = "guest-added"


@dataclass(frozen=True, slots=True)
class AccountChange:
    """One such change. For the use of a link, ``made_by`` is who made the link."""

    id: str
    person: str
    change: Change
    made_by: str
    at: datetime


@dataclass(frozen=True, slots=True)
class ApiToken:
    """The credential of an agency's system, kept as a digest.

    ``idempotency_key`` is the hashed key of the form that made it, if the form had one.
    """

    id: str
    agency: str
    digest: str
    sealed_label: bytes
    scopes: tuple[str, ...]
    made_at: datetime
    made_by: str
    expires_at: datetime
    used_at: datetime | None = None
    revoked_at: datetime | None = None
    revision: int = 0
    idempotency_key: str | None = None


@dataclass(frozen=True, slots=True)
class ReviewerToken:
    """The credential of a reviewer's program for one case, kept as a digest.

    It has no name, so that nothing typed is kept with it or shown to a manager.
    ``idempotency_key`` is the hashed key of the form that made it, if the form had one.
    """

    id: str
    case: str
    person: str
    membership: str
    digest: str
    made_at: datetime
    expires_at: datetime
    used_at: datetime | None = None
    ended_at: datetime | None = None
    ended_because: str = ""
    revision: int = 0
    idempotency_key: str | None = None


@dataclass(frozen=True, slots=True)
class Throttle:
    """Recent failures against one account, device or address; ``id`` is a keyed digest."""

    id: str
    failures: tuple[float, ...]
    touched_at: datetime


RECORDS: tuple[Record, ...] = (
    Record(Agency, "agency", unique=(("name",),)),
    Record(AgencyContact, "agency_contact", unique=(("agency", "email_index"),)),
    Record(Person, "person", unique=(("email_index",),), indexed=(("agency",),)),
    Record(CaseMembership, "membership", indexed=(("person",), ("case",))),
    Record(Session, "session", indexed=(("person",),)),
    Record(KnownDevice, "known_device", unique=(("digest",),), indexed=(("person",),)),
    Record(Invitation, "invitation", unique=(("digest",),), indexed=(("person",),)),
    Record(LinkAgreement, "link_agreement", indexed=(("link",),)),
    Record(AccountChange, "account_change", indexed=(("person",),)),
    Record(WorkAccount, "work_account", unique=(("person",),)),
    Record(
        ApiToken,
        "api_token",
        unique=(("digest",), ("made_by", "idempotency_key")),
        indexed=(("agency",),),
    ),
    Record(
        ReviewerToken,
        "reviewer_token",
        unique=(("digest",), ("person", "idempotency_key")),
        indexed=(("case",), ("person",)),
    ),
    Record(Throttle, "throttle", indexed=(("touched_at",),)),
    Record(Advocate, "advocate", unique=(("chosen",),), indexed=(("case",),)),
    Record(TeamMember, "team_member"),
    Record(FormerMember, "former_member"),
    Record(TeamSeat, "team_seat"),
    Record(LeaveCover, "leave_cover"),
    Record(EmailChoice, "email_choice"),
    Record(Guest, "guest", unique=(("digest",),), indexed=(("case",), ("request",))),
    *restore_holds.RECORDS,
)
