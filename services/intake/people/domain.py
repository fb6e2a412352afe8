"""The rules of the front desk, without storage: who may be what, and for how long."""

import ipaddress
import re
from collections.abc import Collection, Iterable, Sequence
from datetime import datetime, timedelta

from services.intake.people.records import ApiToken, CaseMembership, Invitation, Person, Session
from shared.domain.access.policy import TABLE, Action, Role, Scope, Subject, Target, allows
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.email_addresses import WRONG_ADDRESS, is_persons_address, straighten
from shared.domain.errors import Conflict, Invalid
from shared.text.words import split_words

IDLE = timedelta(minutes=30)
LONGEST = timedelta(hours=12)
INVITATION_LIFE = timedelta(days=7)
DEVICE_LIFE = timedelta(days=180)
TOKEN_LIFE = timedelta(days=366)
WINDOW = timedelta(minutes=5)
MAX_FAILURES = 10
MAX_CODE_FAILURES = 5
MAX_DEVICES = 10
MIN_PASSWORD = 12
MAX_PASSWORD = 256
TOTP_SECONDS = 30
RECENT = timedelta(days=7)
"""How long a reset, a role taken away or a case taken on is given to be noticed and disputed."""
OPERATOR = "command-line"
"""Who made a link at the machine. They can read its keys, so their link needs no second person."""

CASE_ROLES = frozenset(
    {
        Role.MANAGER,
        Role.REDACTION_OFFICER,
        Role.REDACTION_APPROVER,
        Role.SIGNATORY,
        Role.REVIEWER,
        Role.FAMILY,
        Role.PANEL,  # told when a pack waits
    }
)
"""Roles that a person can hold on one case."""

STAFF_ROLES = tuple(sorted(role.value for role, _ in TABLE[Action.LINK_AGREE]))
"""The roles on a case from which the second person for a link can come."""

TOKEN_SCOPES = tuple(
    action.value
    for action in Action
    if (Role.AGENCY_OFFICER, Scope.AGENCY) in TABLE.get(action, frozenset())
    and action is not Action.TOKENS_MANAGE
)
"""What an agency's system can be allowed: what its officer may do, except making tokens."""

_NEVER = ("lockgate", "password", "safeguarding", "qwertyuiop", "123456789", "letmein")


def clean_email(text: str) -> str:
    """The address as it is stored and sent to; raises Invalid ``email``."""
    found = straighten(text.strip())
    if not is_persons_address(found):
        raise Invalid("email", WRONG_ADDRESS)
    return found


def index_form(email: str) -> str:
    """The form under which an address is compared: case, spaces and curls do not count."""
    return straighten(email.strip()).casefold()


def clean_name(text: str) -> str:
    """A person's or body's name on one line; raises Invalid ``name``."""
    found = " ".join(text.split())
    if not found or len(found) > 200 or not found.isprintable():  # noqa: PLR2004
        raise Invalid("name", "Enter a name of up to 200 characters")
    return found


def check_password(password: str, email: str) -> None:
    """Raises Invalid ``password-short``, ``password-long`` or ``password-guessable``.

    Length is what counts; no mixture of kinds of characters is asked for.
    """
    if len(password) < MIN_PASSWORD:
        raise Invalid("password-short", f"Use at least {MIN_PASSWORD} characters")
    if len(password) > MAX_PASSWORD:
        raise Invalid("password-long", f"Use at most {MAX_PASSWORD} characters")
    lowered = password.casefold()
    local = index_form(email).partition("@")[0]
    plain = re.sub(r"[\W\d_]", "", lowered)
    if len(set(password)) < 5 or plain in _NEVER or (len(local) > 3 and local in lowered):  # noqa: PLR2004
        raise Invalid("password-guessable", "Use a password that is harder to guess")


def check_roles(roles: Iterable[str], agency: str) -> tuple[str, ...]:
    """Known roles, sorted; an agency officer needs an agency. Raises Invalid ``roles``."""
    found = sorted(set(roles))
    known = {role.value for role in Role}
    if not set(found) <= known:
        raise Invalid("roles", "Choose roles from the list")
    if Role.AGENCY_OFFICER in found and not agency:
        raise Invalid("agency", "Choose the agency this person works for")
    return tuple(found)


def check_membership(role: str, audience: str, held: Iterable[CaseMembership]) -> str:
    """The audience to record for a new role on a case.

    ``held`` are the person's present roles on it. Raises Invalid ``role``, ``role-family`` or
    ``audience-…``, Conflict ``role-held`` or ``role-conflict``.
    """
    if role not in CASE_ROLES:
        raise Invalid("role", "This role cannot be held on a case.")
    kind, _, label = audience.partition(":")
    if role != Role.FAMILY and kind == AudienceKind.FAMILY and label.strip():
        # Whoever names a relative means the relative's role, and has picked the wrong line.
        raise Invalid(
            "role-family",
            "You chose a family member, who cannot hold a professional role on the case. "
            "Choose the role \u2018Family member or advocate\u2019, or choose no family member.",
        )
    present = {membership.role for membership in held}
    if role in present and role != Role.FAMILY:
        raise Conflict("role-held", "This person already has that role on this case.")
    check_no_conflict(role, present)
    return _audience_for(role, audience)


def fold_name(name: str) -> str:
    """Return an agency's name without capitals, spaces or punctuation, for comparing."""
    return "".join(split_words(name))


def check_no_conflict(role: str, present: Iterable[str]) -> None:
    """Raise Conflict ``role-conflict``, with the reason, if a present role rules this one out."""
    for other in sorted(present):
        if reason := explain_conflict(role, other):
            raise Conflict("role-conflict", reason)


def explain_conflict(role: str, other: str) -> str:
    """Return why one person cannot hold both roles on a case, or nothing if they can."""
    pair = {role, other}
    if Role.FAMILY in pair and role != other:
        return (
            "One person cannot be both a relative or advocate and a professional on the same "
            "case. Professionals read what is withheld from the family."
        )
    if pair == {Role.REVIEWER, Role.SIGNATORY}:
        return (
            "One person cannot be both the reviewer and a signatory on the same case. "
            "The reviewer must be independent of the partners."
        )
    if pair == {Role.REDACTION_OFFICER, Role.REDACTION_APPROVER}:
        return "One person cannot both redact and approve on the same case."
    return ""


def _audience_for(role: str, audience: str) -> str:
    if role == Role.REVIEWER:
        return str(Audience(AudienceKind.REVIEWER))
    if role != Role.FAMILY:
        return ""
    found = Audience.parse(audience)
    if found.kind is not AudienceKind.FAMILY:
        raise Invalid("audience-label", "Say which family member this is, like FAMILY:Mother.")
    return str(found)


def check_scopes(scopes: Iterable[str]) -> tuple[str, ...]:
    """Raises Invalid ``scopes`` for none, or for one that an agency's system cannot have."""
    found = sorted(set(scopes))
    if not found or not set(found) <= set(TOKEN_SCOPES):
        raise Invalid("scopes", "Choose at least one thing the system may do")
    return tuple(found)


def session_lives(session: Session, now: datetime) -> bool:
    """Whether a session may still make access tokens: not ended, not idle, not too old."""
    return session.ended_at is None and now < session.ends_at and now - session.seen_at < IDLE


def invitation_lives(invitation: Invitation, now: datetime) -> bool:
    """Whether a link may still be used."""
    return invitation.used_at is None and now < invitation.expires_at


def token_lives(token: ApiToken, now: datetime) -> bool:
    """Whether an agency's system may still use its token."""
    return token.revoked_at is None and now < token.expires_at


def may_make_tokens(person: Person, agency: str) -> bool:
    """Whether a person may make this agency's tokens; those they made work no longer than that."""
    roles = frozenset(role for role in Role if role in person.roles)
    subject = Subject(person.id, roles, person.agency)
    return person.active and allows(subject, Action.TOKENS_MANAGE, Target(agency=agency))


def is_taken_on(role: CaseMembership, roles: Iterable[CaseMembership]) -> bool:
    """Whether somebody made themselves the manager of a case that had another before."""
    own = role.role == Role.MANAGER and role.granted_by == role.person
    return own and any(
        one.role == Role.MANAGER and one.granted_at < role.granted_at for one in roles
    )


def independent(
    roles: Sequence[CaseMembership], askers: Collection[str], now: datetime
) -> list[CaseMembership]:
    """The present staff of a case who do not owe their place to those who ask for a link.

    ``roles`` are all that the case ever had. Left out are the askers, whoever took the case on
    lately (an administrator can shut out its managers and invent one), and everybody to whom one
    of these gave a role, directly or through others.
    """
    lately = {one.id for one in roles if now - one.granted_at < RECENT and is_taken_on(one, roles)}
    out = {*askers, *(one.person for one in roles if one.id in lately)}
    staff = [one for one in roles if one.role in STAFF_ROLES]
    owed: set[str] = set()
    while more := [one for one in staff if one.granted_by in out and one.id not in owed]:
        owed |= {one.id for one in more}
        out |= {one.person for one in more if one.role == Role.MANAGER}
    return [
        one
        for one in staff
        if one.revoked_at is None and one.id not in owed and one.person not in out
    ]


def recent(failures: Iterable[float], now: datetime) -> tuple[float, ...]:
    """The failures that still count."""
    since = (now - WINDOW).timestamp()
    return tuple(moment for moment in failures if moment > since)


def network_of(address: str) -> str:
    """What one attacker is taken to have: an IPv4 address, or a whole IPv6 /64."""
    try:
        parsed = ipaddress.ip_address(address)
    except ValueError:
        return "unknown"
    if isinstance(parsed, ipaddress.IPv6Address):
        if parsed.ipv4_mapped:
            return str(parsed.ipv4_mapped)
        return str(ipaddress.ip_network((parsed, 64), strict=False))
    return str(parsed)
