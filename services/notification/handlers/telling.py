"""From events to e-mails: who is told what. One event tells one person one thing at most once."""

import hashlib
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace

from services.notification.domain.records import (
    CaseFact,
    Contact,
    Delivery,
    DeliveryKind,
    DeliveryState,
)
from services.notification.domain.templates import ONCE_A_DAY, names
from shared.contracts.envelope import Event
from shared.domain.access.policy import Role
from shared.domain.calendar import local_date
from shared.domain.copies.audience import AudienceKind
from shared.domain.ids import FOLDER_DOCUMENT, FOLDER_UPLOAD
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork
from shared.web.access.projection import MembershipFact, PersonAccess


@dataclass(frozen=True, slots=True)
class Telling:
    """What an event type leads to: a template, roles on the case, fields of the body with people.

    ``subject`` names the body field of what it is about; ``dates`` those that fill the template.
    ``gathered``: an e-mail that is still to go out says it for those that follow as well. ``named``
    is a body field that names the template; ``template`` then stands in for one not known here.
    """

    template: str
    subject: str
    roles: tuple[Role, ...] = ()
    people: tuple[str, ...] = ()
    dates: Mapping[str, str] | None = None
    gathered: bool = False
    named: str = ""


TELLINGS: dict[str, Telling] = {
    "account.changed": Telling("account-changed", "person", people=("people",), named="notice"),
    "case.notice": Telling(
        "case-changed", "about", people=("people",), dates={"due_on": "due_on"}, named="notice"
    ),
    "request.issued": Telling(
        "request-issued", "request", people=("people",), dates={"due_on": "due_on"}
    ),
    "document.accepted": Telling("upload-receipt", "document", people=("person",), gathered=True),
    "document.refused": Telling("upload-refused", "upload", people=("person",)),
    "document.withdrawn": Telling(
        "document-withdrawn", "document", roles=(Role.MANAGER, Role.REDACTION_OFFICER)
    ),
    "nil-return.signed": Telling("nil-return-receipt", "request", people=("person",)),
    "document.quarantined": Telling(
        "document-quarantined", "document", roles=(Role.MANAGER, Role.REDACTION_OFFICER)
    ),
    "edition.blocked": Telling(
        "edition-blocked", "edition", roles=(Role.REDACTION_OFFICER, Role.REDACTION_APPROVER)
    ),
    "decision.opened-for-signature": Telling("decision-to-sign", "decision", people=("people",)),
    "decision.signed": Telling("decision-signed", "decision", roles=(Role.MANAGER,)),
    "decision.blocked": Telling("decision-blocked", "decision", roles=(Role.MANAGER,)),
    "release.opened": Telling(
        "release-opened", "release", people=("person",), dates={"expires_on": "expires_at"}
    ),
    "release.recalled": Telling("release-recalled", "release", people=("person",)),
    "release.changed": Telling(
        "release-correcting", "release", people=("person",), gathered=True, named="notice"
    ),
    "release.joined-late": Telling(
        "release-ended", "release", roles=(Role.MANAGER,), gathered=True
    ),
    "clock.changed": Telling(
        "clock-reminder", "clock", people=("owners",), dates={"due_on": "due_on"}
    ),
}
"""Event type to telling. An event type that is not here is told to nobody."""

_IN_FOLDER_ACCOUNT = ("document.accepted", "document.refused", "document.quarantined")
_NO_ADDRESS = ("contact-unknown", "contact-empty", "mail-address")
_SYSTEM = "tok-"  # an API token acts for an agency and has no mailbox
_DISSENT = "sig-"  # the reasons of a dissent go by the id of its signature

REMINDING_STATES = frozenset({"due-soon", "due-today", "late", "passed"})


def on_told_event(event: Event, uow: UnitOfWork, *, clock: Clock) -> None:
    """Queue the e-mails that an event leads to."""
    telling = TELLINGS[event.type]
    if telling.named and event.body[telling.named] in names():
        telling = replace(telling, template=event.body[telling.named])
    if event.type == "clock.changed":
        if event.body["state"] not in REMINDING_STATES:
            return
        own = f"{telling.template}-{event.body['code'].lower()}"
        telling = replace(telling, template=own if own in names() else telling.template)
    if _is_needless(event, event.body[telling.subject]):
        return
    if event.type == "document.refused" and event.body["agency"] == "partnership":
        telling = replace(telling, template="own-upload-refused")
    dates = {name: str(event.body[field])[:10] for name, field in (telling.dates or {}).items()}
    for person in sorted(recipients(event, telling, uow)):
        if telling.gathered and _is_about_to_hear(person, telling, event.case, uow, clock):
            continue
        if telling.template in ONCE_A_DAY and _was_asked_today(person, event.case, uow, clock):
            continue
        tell(
            uow,
            cause=event.id,
            template=telling.template,
            person=person,
            case=event.case,
            subject=event.body[telling.subject],
            dates=dates,
            clock=clock,
        )


def _is_needless(event: Event, subject: str) -> bool:
    if event.type in _IN_FOLDER_ACCOUNT and subject.startswith((FOLDER_UPLOAD, FOLDER_DOCUMENT)):
        return True
    if event.type == "document.accepted":  # the partnership's own documents answer no request
        return bool(event.body["agency"] == "partnership")
    if event.type == "release.recalled":
        # Access may be removed because a relative is dangerous, and an email would alert him.
        return bool(event.body["audience"].partition(":")[0] == AudienceKind.FAMILY)
    # A signatory puts a dissent in other words; an edit would void the other signatures.
    return event.type == "decision.blocked" and subject.startswith(_DISSENT)


def _is_about_to_hear(
    person: str, telling: Telling, case: str, uow: UnitOfWork, clock: Clock
) -> bool:
    """Whether the same words wait for the person, not in anybody's hand nor tried before."""
    waiting = uow.find(
        Delivery,
        state=DeliveryState.WAITING,
        case=case,
        person=person,
        template=telling.template,
        attempts=0,
    )
    return any(one.next_attempt_at <= clock.now() for one in waiting)


def _was_asked_today(person: str, case: str, uow: UnitOfWork, clock: Clock) -> bool:
    asked = uow.find(Delivery, case=case, person=person, template=tuple(ONCE_A_DAY))
    return any(local_date(email.created_at) == local_date(clock.now()) for email in asked)


def recipients(event: Event, telling: Telling, uow: UnitOfWork) -> set[str]:
    """The people named in the event and those who hold a role on its case now.

    Nobody whose access has ended is told anything, nor an agency's system: it asks the API.
    """
    found: set[str] = set()
    for field in telling.people:
        value = event.body[field]
        found |= {value} if isinstance(value, str) else set(value)
    roles = (*telling.roles, *event.body.get("roles", ()))
    told = _let_in(found, uow) | people_with(roles, event.case, uow)
    return {person for person in told if not person.startswith(_SYSTEM)}


def people_with(roles: Iterable[Role], case: str, uow: UnitOfWork) -> set[str]:
    """Who holds one of the roles on the case now, and may still sign in."""
    wanted = tuple(str(role) for role in roles)
    if not wanted:
        return set()
    facts = uow.find(MembershipFact, case=case, role=wanted, revoked=False)
    return _let_in({fact.person for fact in facts}, uow)


def _let_in(people: set[str], uow: UnitOfWork) -> set[str]:
    """Those of them whose access has not ended."""
    gone = uow.find(PersonAccess, person=tuple(people), active=False) if people else []
    return people - {one.person for one in gone}


def make_email_id(cause: str, template: str, person: str) -> str:
    """The id of the delivery that ``tell`` queues for these."""
    return "mail-" + hashlib.sha256(f"{cause}|{template}|{person}".encode()).hexdigest()[:32]


def tell(
    uow: UnitOfWork,
    *,
    cause: str,
    template: str,
    person: str,
    case: str,
    subject: str,
    clock: Clock,
    dates: Mapping[str, str] | None = None,
) -> None:
    """Queue one e-mail; the same cause, template and person again changes nothing."""
    delivery = make_email_id(cause, template, person)
    if uow.find(Delivery, id=delivery):
        return
    now = clock.now()
    uow.add(
        Delivery(
            id=delivery,
            kind=DeliveryKind.EMAIL,
            case=case,
            subject=subject,
            template=template,
            person=person,
            state=DeliveryState.WAITING,
            attempts=0,
            next_attempt_at=now,
            reason="",
            created_at=now,
            dates=dict(dates or {}),
        )
    )


def tell_all(
    uow: UnitOfWork,
    roles: Iterable[Role],
    *,
    cause: str,
    template: str,
    case: str,
    subject: str,
    clock: Clock,
) -> None:
    """Queue an e-mail to everybody who holds one of the roles on the case now."""
    for person in sorted(people_with(roles, case, uow)):
        tell(
            uow,
            cause=cause,
            template=template,
            person=person,
            case=case,
            subject=subject,
            clock=clock,
        )


def say_settled(delivery: Delivery, uow: UnitOfWork) -> None:
    """Tell the board of the case that a failed delivery has arrived, restarted or been stopped.

    Any earlier attempt may have been announced, whatever the reason of the last one.
    """
    failed = delivery.state is DeliveryState.WAITING and delivery.attempts > 0
    if (failed or delivery.needs_a_person) and delivery.case:
        uow.emit(
            "delivery.settled",
            case=delivery.case,
            aggregate=delivery.id,
            body={"delivery": delivery.id},
        )


def on_case_opened(event: Event, uow: UnitOfWork) -> None:
    """Remember the case's neutral reference."""
    if not uow.find(CaseFact, id=event.case):
        uow.add(CaseFact(event.case, event.body["reference"]))


def on_contact_changed(event: Event, uow: UnitOfWork) -> None:
    """Keep the newest address of a person; an older one heard late changes nothing.

    What could not be sent for want of an address is tried again at once.
    """
    heard = Contact(event.body["person"], event.body["contact"], event.body["revision"])
    if event.type == "guest.contact-changed":
        heard = replace(heard, sealed_under=event.case)
    known = uow.find(Contact, id=heard.id)
    if not known:
        uow.add(heard)
    elif heard.version > known[0].version:
        uow.save(heard)
    else:
        return
    for delivery in uow.find(
        Delivery,
        state=(DeliveryState.WAITING, DeliveryState.PARKED),
        person=heard.id,
        reason=_NO_ADDRESS,
    ):
        say_settled(delivery, uow)
        uow.save(
            replace(
                delivery,
                state=DeliveryState.WAITING,
                attempts=0,
                next_attempt_at=event.occurred_at,
                reason="",
            )
        )
