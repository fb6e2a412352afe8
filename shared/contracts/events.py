"""Every event: who may produce it, who hears it, and what its body holds.

Bodies hold ids, codes, counts, hashes and dates. Adding a field means a new version beside the old
one; consumers accept the versions listed here and refuse the rest.

Each service listens on two queues: ``<service>.facts`` for quick projections (access, memberships,
progress), which must never wait behind slow work, and ``<service>.work``.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from marshmallow import RAISE, Schema, ValidationError, fields, validate

from shared.contracts.queues import QUEUES as QUEUES  # noqa: PLC0414
from shared.contracts.queues import QUICK_LANE
from shared.contracts.queues import SERVICES as SERVICES  # noqa: PLC0414
from shared.domain.audience import RELATIVE_LABEL
from shared.domain.errors import Invalid


def is_quick(queue: str) -> bool:
    """Whether a queue holds quick projections only: they change the service's own records."""
    return queue.endswith(f".{QUICK_LANE}")


UNORDERED = frozenset({"document.accepted", "reading.requested", "edition.approved"})
"""Slow work on one file. It neither waits for other messages of its case nor holds them up."""


def _id() -> fields.String:
    return fields.String(required=True, validate=validate.Regexp(r"\A[A-Za-z0-9._-]{1,80}\Z"))


def _maybe_id() -> fields.String:
    return fields.String(required=True, validate=validate.Regexp(r"\A[A-Za-z0-9._-]{0,80}\Z"))


def _code() -> fields.String:
    return fields.String(required=True, validate=validate.Regexp(r"\A[a-z0-9-]{1,60}\Z"))


def _hash() -> fields.String:
    return fields.String(required=True, validate=validate.Regexp(r"\A[0-9a-f]{64}\Z"))


def _audience(label: str = "[A-Za-z][A-Za-z0-9 ]{0,39}") -> fields.String:
    """An audience in text form; its label is a register label, never a name."""
    return fields.String(required=True, validate=validate.Regexp(rf"\A([A-Z]+|FAMILY:{label})?\Z"))


def _count() -> fields.Integer:
    return fields.Integer(required=True, strict=True, validate=validate.Range(min=0))


def _day() -> fields.String:
    """An ISO date or empty."""
    return fields.String(required=True, validate=validate.Regexp(r"\A(\d{4}-\d\d-\d\d)?\Z"))


def _instant() -> fields.AwareDateTime:
    return fields.AwareDateTime(required=True, format="iso")


def _flag() -> fields.Boolean:
    return fields.Boolean(required=True, truthy={True}, falsy={False})


def _ids() -> fields.List[Any]:
    return fields.List(_id(), required=True, validate=validate.Length(max=500))


@dataclass(frozen=True, slots=True)
class EventSpec:
    """One version of one event type."""

    type: str
    version: int
    producer: str
    queues: tuple[str, ...]
    schema: Schema


_SPECS: dict[tuple[str, int], EventSpec] = {}


def _event(
    event_type: str, producer: str, queues: tuple[str, ...], **body: fields.Field[Any]
) -> None:
    bodies = [body]
    if "audience" in body:  # version 2 takes labels with apostrophes and hyphens
        bodies.append(body | {"audience": _audience(RELATIVE_LABEL)})
    for version, members in enumerate(bodies, 1):
        schema = Schema.from_dict(dict(members), name=event_type)(unknown=RAISE)
        _SPECS[event_type, version] = EventSpec(event_type, version, producer, queues, schema)


_FACTS = ("redaction.facts", "storage.facts", "notification.facts")

# --- intake -----------------------------------------------------------------------------------
_event("case.opened", "intake", _FACTS, reference=_id())
_event("case.linked", "intake", ("redaction.facts",), cases=_ids())
_event("case.details-entered", "intake", ("redaction.facts",), object=_id(), by=_id())
_event(
    "case.notice",
    "intake",
    ("notification.facts",),  # behind the memberships that it relies on
    about=_id(),
    notice=_code(),
    roles=_ids(),
    people=_ids(),
    due_on=_day(),
)
_event(
    "person.access-changed",
    "intake",
    _FACTS,
    person=_id(),
    revision=_count(),
    active=_flag(),
)
_event(
    "person.contact-changed",
    "intake",
    ("notification.facts",),
    person=_id(),
    contact=_id(),
    revision=_count(),
)
_event(
    "account.changed",
    "intake",
    ("notification.facts",),  # behind the changes of standing and address that it speaks of
    person=_id(),
    notice=_code(),
    people=_ids(),
)
_event(
    "membership.granted",
    "intake",
    _FACTS,
    membership=_id(),
    person=_id(),
    role=_code(),
    agency=_maybe_id(),
    audience=_audience(),
)
_event("membership.revoked", "intake", _FACTS, membership=_id(), person=_id())
_event(
    "request.issued",
    "intake",
    ("notification.work",),
    request=_id(),
    agency=_id(),
    due_on=_day(),
    people=_ids(),
)
_event(
    "emails.chosen",
    "intake",
    ("notification.facts",),
    person=_id(),
    wanted=_flag(),
    number=_count(),
)
_event("services.asked", "intake", ("redaction.facts",), services=_ids())
_event("reading.chosen", "intake", ("redaction.facts",), names=_flag(), number=_count())
_event(
    "answer.written",
    "intake",
    ("redaction.work",),
    message=_id(),
    object=_id(),
    audience=_audience(),
)
_QUESTION: dict[str, fields.Field[Any]] = {"message": _id(), "person": _id(), "passage": _id()}
_event("question.asked", "intake", ("storage.facts",), **_QUESTION)
_event("question.answered", "intake", ("storage.facts",), **_QUESTION, document=_id())
_event("review.published", "intake", ("storage.facts",), published_on=_day(), keep_until=_day())
_event("upload.received", "intake", ("intake.work",), upload=_id())
_event(
    "document.accepted",
    "intake",
    ("redaction.work", "notification.work"),
    document=_id(),
    version=_count(),
    object=_id(),
    sha256=_hash(),
    file_type=_code(),
    agency=_id(),
    request=_maybe_id(),
    person=_id(),
    replaces=_maybe_id(),
)
_event(
    "document.named",
    "intake",
    ("redaction.facts", "storage.facts"),
    document=_id(),
    reference=_id(),
    purpose=_code(),
    audience=_audience(),
)
_event(
    "document.written",
    "intake",
    ("redaction.facts",),
    document=_id(),
    people=_ids(),
    audience=_audience(),
)
_event(
    "document.refused",
    "intake",
    ("notification.work",),
    upload=_id(),
    reason=_code(),
    agency=_id(),
    person=_id(),
)
_event(
    "document.translated",
    "intake",
    ("redaction.facts", "storage.facts"),
    document=_id(),
    language=_code(),
)
_event("report.finished", "intake", ("redaction.facts",), document=_id())
_event("register.compared", "intake", ("notification.work",), differs=_flag())
_event("deletion.agreed", "intake", ("storage.facts",), document=_id(), first=_id(), second=_id())
_event("document.replaced", "intake", ("redaction.facts", "storage.facts"), document=_id())
_event(
    "document.withdrawn",
    "intake",
    ("redaction.facts", "storage.facts", "notification.work"),
    document=_id(),
    reason=_code(),
    person=_id(),
)
_event(
    "nil-return.signed",
    "intake",
    ("notification.work",),
    request=_id(),
    agency=_id(),
    person=_id(),
)
_event("deadline.changed", "intake", ("redaction.facts",), clock=_id(), code=_id(), due_on=_day())
_event(
    "clock.changed",
    "intake",
    ("notification.facts",),
    clock=_id(),
    code=_id(),
    state=_code(),
    due_on=_day(),
    owners=_ids(),
)
_event(
    "decision.prepared",
    "intake",
    ("redaction.work",),
    decision=_id(),
    version=_count(),
    object=_id(),
    content_hash=_hash(),
)
_event(
    "decision.opened-for-signature",
    "intake",
    ("notification.work",),
    decision=_id(),
    version=_count(),
    content_hash=_hash(),
    people=_ids(),
)
_event(
    "decision.signed",
    "intake",
    ("notification.work",),
    decision=_id(),
    version=_count(),
    seat=_code(),
    person=_id(),
)
_event(
    "decision.passed",
    "intake",
    ("redaction.work",),
    decision=_id(),
    version=_count(),
    object=_id(),
    content_hash=_hash(),
    person=_id(),
    marks=_ids(),
)
for _of_a_pack in ("pack.drafted", "decision.completed"):
    _event(
        _of_a_pack,
        "intake",
        ("notification.work",),
        decision=_id(),
        version=_count(),
        object=_id(),
        signatures=_id(),
        content_hash=_hash(),
        sin_reference=_id(),
        annexes=_ids(),
    )
_event(
    "panel.pack-noted",
    "intake",
    ("notification.work",),
    decision=_id(),
    version=_count(),
    acknowledged=_flag(),
    at=_instant(),
)
_event(
    "dispatch.requested",
    "intake",
    ("notification.facts",),
    dispatch=_id(),
    to=_code(),
    object=_id(),
    editions=_ids(),
)
_event("dispatch.closed", "intake", ("notification.facts",), dispatch=_id(), reason=_code())
_event(
    "restore-hold.decided",
    "intake",
    ("storage.facts", "notification.facts"),
    hold=_id(),
    what=_code(),
    about=_id(),
    actor=_id(),
    reopened=_flag(),
)
_event("advocate.admitted", "intake", ("storage.facts",), person=_id(), relative=_id())
_event(
    "guest.contact-changed",
    "intake",
    ("notification.facts",),
    person=_id(),
    contact=_id(),
    revision=_count(),
)
_event("guest.resealed", "intake", ("notification.work",), person=_id(), revision=_count())
_event("family-hold.changed", "intake", ("storage.facts",), held=_flag())
_event("request-hold.changed", "intake", ("storage.facts",), held=_flag())
_event(
    "health-hold.changed",
    "intake",
    ("storage.facts",),
    request=_id(),
    audience=_audience(),
    since=_instant(),
    open=_flag(),
    waiting=fields.List(_id(), required=True),
    harmful=fields.List(_id(), required=True),
    cleared=fields.Dict(_id(), _day(), required=True),
)
_event(
    "requester.changed",
    "intake",
    ("redaction.facts",),
    request=_id(),
    audience=_audience(),
    open=_flag(),
)
# --- redaction --------------------------------------------------------------------------------
_event(
    "chronology.requested", "redaction", ("redaction.work",), document=_id(), request=_maybe_id()
)
_event(
    "chronology.read",
    "redaction",
    ("intake.facts", "storage.facts"),
    document=_id(),
    rows=_count(),
    flagged=_count(),
    confirmed=_flag(),
)
_event(
    "document.progress",
    "redaction",
    ("intake.facts",),
    document=_id(),
    stage=_code(),
    done=_count(),
    total=_count(),
)
_event(
    "document.quarantined",
    "redaction",
    ("intake.facts", "notification.work"),
    document=_id(),
    reason=_code(),
)
_event(
    "document.proposed",
    "redaction",
    ("intake.facts", "notification.work"),
    document=_id(),
    version=_count(),
    proposals=_count(),
)
_event(
    "review.submitted",
    "redaction",
    ("notification.work",),
    document=_id(),
    version=_count(),
    person=_id(),
)
_event("review.waiting", "redaction", ("notification.work",), membership=_id(), person=_id())
_event("work.asked", "notification", ("redaction.facts",), person=_id())
_event("work.counted", "redaction", ("notification.work",), person=_id(), documents=_count())
_event(
    "answer.checked",
    "redaction",
    ("intake.work",),
    message=_id(),
    object=_id(),
    register_version=_count(),
    marks=_ids(),
)
_SCHEDULE: dict[str, fields.Field[Any]] = {
    "request": _id(),
    "audience": _audience(),
    "person": _id(),
    "editions": fields.List(_id(), required=True),
    "partly_withheld": fields.List(_id(), required=True),
    "wholly_withheld": fields.List(_id(), required=True),
    "left_out": fields.List(_id(), required=True),
}
_event("schedule.prepared", "redaction", ("intake.work",), **_SCHEDULE)
_event(
    "schedule.listed",
    "redaction",
    ("intake.work",),
    **_SCHEDULE,
    taken_out=fields.List(_id(), required=True),
)
_event("names.changed", "redaction", ("redaction.work",), document=_id())
_event("reading.requested", "redaction", ("redaction.work",), document=_id(), version=_count())
_event("roles.changed", "redaction", ("redaction.work", "storage.facts"), version=_count())
_event("roles.listed", "redaction", ("storage.facts",), version=_count(), object=_id())
_event("register.changed", "redaction", ("redaction.work",), version=_count())
_event("papers.altered", "redaction", ("intake.facts",), papers=_count())
_event("copies.closed", "redaction", ("intake.facts",), copies=_count())
_event("secrets.changed", "redaction", ("redaction.work", "intake.facts"), version=_count())
_event(
    "register.people-listed",
    "redaction",
    ("intake.facts",),
    version=_count(),
    object=_id(),
    changed_at=_instant(),
    labels=fields.List(
        fields.String(validate=validate.Length(1, 40)),
        required=True,
        validate=validate.Length(max=300),
    ),
)
_event(
    "edition.approved",
    "redaction",
    ("redaction.work",),
    edition=_id(),
    document=_id(),
    version=_count(),
    audience=_audience(),
    approver=_id(),
)
_event(
    "edition.proved",
    "redaction",
    ("storage.work", "notification.facts", "intake.facts"),
    edition=_id(),
    document=_id(),
    version=_count(),
    audience=_audience(),
    object=_id(),
    certificate=_id(),
    sha256=_hash(),
    approver=_id(),
    file_type=_code(),
)
_event(
    "document.proved",
    "redaction",
    ("notification.facts", "intake.facts"),
    document=_id(),
    version=_count(),
    audience=_audience(),
    editions=_ids(),
)
_event(
    "edition.blocked",
    "redaction",
    ("intake.facts", "notification.work"),
    edition=_id(),
    document=_id(),
    audience=_audience(),
    reason=_code(),
)
_event(
    "edition.withdrawn",
    "redaction",
    ("storage.facts", "notification.facts", "intake.facts"),
    edition=_id(),
    document=_id(),
    audience=_audience(),
    reason=_code(),
)
_event(
    "decision.cleared",
    "redaction",
    ("intake.work", "notification.work"),
    decision=_id(),
    version=_count(),
    content_hash=_hash(),
)
_event(
    "decision.blocked",
    "redaction",
    ("intake.work", "notification.work"),
    decision=_id(),
    version=_count(),
    places=_count(),
)
_event(
    "decision.marked", "redaction", ("intake.work",), decision=_id(), version=_count(), marks=_ids()
)
# --- storage ----------------------------------------------------------------------------------
_event(
    "release.opened",
    "storage",
    ("notification.work", "intake.facts"),
    release=_id(),
    audience=_audience(),
    person=_id(),
    items=_count(),
    expires_at=_instant(),
)
_event(
    "release.recalled",
    "storage",
    ("notification.work", "intake.facts"),
    release=_id(),
    audience=_audience(),
    person=_id(),
    reason=_code(),
)
_event(
    "release.changed",
    "storage",
    ("notification.work",),
    release=_id(),
    person=_id(),
    notice=_code(),
)
_event(
    "release.joined-late",
    "storage",
    ("notification.work",),
    release=_id(),
    audience=_audience(),
    person=_id(),
)
_event("deletion.stopped", "storage", ("intake.facts",), document=_id())
_event("export.agreed", "storage", ("intake.facts",), person=_id())
_event("document.deleted", "storage", ("redaction.work", "intake.facts"), document=_id())
_event("sources.destroyed", "storage", ("redaction.work",), key=_id())
_event("case.destroyed", "storage", ("intake.facts",), key=_id())
# --- notification -----------------------------------------------------------------------------
_event(
    "panel.receipt-recorded",
    "notification",
    ("intake.work",),
    decision=_id(),
    pack=_id(),
    pack_sha256=_hash(),
    receipt=_id(),
    received_at=_instant(),
)
_event(
    "delivery.failed",
    "notification",
    ("intake.facts",),
    delivery=_id(),
    reason=_code(),
    attempts=_count(),
)
_event(
    "request.emailed", "notification", ("intake.facts",), request=_id(), person=_id(), sent=_flag()
)
_event("contact.resealed", "notification", ("storage.work",), person=_id())
_event("pack.readable", "notification", ("storage.facts",), pack=_id(), documents=_ids())
_event(
    "dispatch.changed",
    "notification",
    ("intake.work",),
    dispatch=_id(),
    state=_code(),
    reason=_maybe_id(),
    hashes=_ids(),
    at=_instant(),
)
_event("delivery.settled", "notification", ("intake.facts",), delivery=_id())
_event(
    "panel.pack-sent",
    "notification",
    ("intake.work",),
    decision=_id(),
    pack=_id(),
    sent_at=_instant(),
)


def specs() -> tuple[EventSpec, ...]:
    """Every event this version of Lockgate knows."""
    return tuple(_SPECS.values())


def spec(event_type: str, version: int) -> EventSpec:
    """The one event; raises Invalid ``event-unknown``."""
    try:
        return _SPECS[event_type, version]
    except KeyError as error:
        raise Invalid(
            "event-unknown", "This event type or version is not known here.", version=version
        ) from error


def latest_version(event_type: str) -> int:
    """The newest version of an event; raises Invalid ``event-unknown``."""
    versions = [version for name, version in _SPECS if name == event_type]
    if not versions:
        raise Invalid("event-unknown", "This event type is not known here.")
    return max(versions)


def choose_version(event_type: str, body: Mapping[str, Any]) -> int:
    """The oldest version that takes the body, so that older workers understand all that they can.

    The newest if no older one does. Raises Invalid ``event-unknown``.
    """
    latest = latest_version(event_type)
    fitting = (one for one in range(1, latest) if not spec(event_type, one).schema.validate(body))
    return next(fitting, latest)


def check_body(event_type: str, version: int, producer: str, body: Mapping[str, Any]) -> None:
    """Refuse a body, version or producer that the table does not allow.

    Raises Invalid ``event-unknown``, ``event-producer`` or ``event-body`` (field names only).
    """
    found = spec(event_type, version)
    if found.producer != producer:
        raise Invalid("event-producer", "This service may not send this event.")
    try:
        found.schema.load(dict(body))
    except ValidationError as error:
        names = ",".join(sorted(str(name) for name in error.messages_dict))
        raise Invalid("event-body", "The event's body does not fit.", fields=names) from error
