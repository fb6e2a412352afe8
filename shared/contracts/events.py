"""Every event: who may produce it, who hears it, and what its body holds.

Bodies hold ids, codes, counts, hashes and dates. Adding a field means a new version beside the old
one; consumers accept the versions listed here and refuse the rest.

Each service listens on two queues: ``<service>.facts`` for quick projections (access, memberships,
progress), which must never wait behind slow work, and ``<service>.work``.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from marshmallow import RAISE, Schema, ValidationError, fields, validate

from shared.contracts.queues import QUEUES as QUEUES  # noqa: PLC0414
from shared.contracts.queues import QUICK_LANE
from shared.contracts.queues import SERVICES as SERVICES  # noqa: PLC0414
from shared.domain.copies.audience import RELATIVE_LABEL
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
# A case and its key exist.
_event("case.opened", "intake", _FACTS, reference=_id())
# In this new case, the Panel and the partners read dates and ages as written. Without this event
# they read days from the incident.
_event("exact-dates.chosen", "intake", ("redaction.facts",))
# The sealed object has the name and kind of each agency that the case has asked, for its papers.
_event("agencies.listed", "intake", ("redaction.facts",), object=_id())
# The cases that a national review is about. Their registers apply to it; until this is heard,
# nothing of it is read or proved.
_event("case.linked", "intake", ("redaction.facts",), cases=_ids())
# The sealed object has people and the day of the incident, or a duplicate's entries, for the
# register.
_event("case.details-entered", "intake", ("redaction.facts",), object=_id(), by=_id())
# Another case was closed as a duplicate of this one, which takes over any legal hold on it.
_event("duplicate.closed", "intake", ("storage.facts",), duplicate=_id(), by=_id())
# `people`, and whoever holds one of `roles` on the case, are sent the email that `notice` names.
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
# Older access tokens are stale. `person` may be a revoked API token's id.
_event(
    "person.access-changed",
    "intake",
    _FACTS,
    person=_id(),
    revision=_count(),
    active=_flag(),
)
# Somebody's sealed address has a new version. An id that begins with `was-` is their address
# before.
_event(
    "person.contact-changed",
    "intake",
    ("notification.facts",),
    person=_id(),
    contact=_id(),
    revision=_count(),
)
# Something was done to an account or an API token; `people` are sent the email that `notice` names.
_event(
    "account.changed",
    "intake",
    ("notification.facts",),  # behind the changes of standing and address that it speaks of
    person=_id(),
    notice=_code(),
    people=_ids(),
)
# A person holds a role on a case; a reviewer and a relative with an audience.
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
# The role was removed.
_event("membership.revoked", "intake", _FACTS, membership=_id(), person=_id())
# An agency is asked for records.
_event(
    "request.issued",
    "intake",
    ("notification.work",),
    request=_id(),
    agency=_id(),
    due_on=_day(),
    people=_ids(),
)
# Whether a relative is emailed about the case. The highest `number` holds; without this event they
# are.
_event(
    "emails.chosen",
    "intake",
    ("notification.facts",),
    person=_id(),
    wanted=_flag(),
    number=_count(),
)
# Codes of the services that the case's requests cover; sent once it has a chronology.
_event("services.asked", "intake", ("redaction.facts",), services=_ids())
# Whether the case's manager and partners read its documents with names. The highest `number` holds;
# without this event a case is restricted.
_event("reading.chosen", "intake", ("redaction.facts",), names=_flag(), number=_count())
# An answer or another typed text is to be checked for one audience.
_event(
    "answer.written",
    "intake",
    ("redaction.work",),
    message=_id(),
    object=_id(),
    audience=_audience(),
)
_QUESTION: dict[str, fields.Field[Any]] = {"message": _id(), "person": _id(), "passage": _id()}
# A reviewer has a question for the agency that wrote a passage.
_event("question.asked", "intake", ("storage.facts",), **_QUESTION)
# A document answers that question.
_event("question.answered", "intake", ("storage.facts",), **_QUESTION, document=_id())
# A review was first published: retention starts, and the case cannot be destroyed as expired before
# `keep_until`.
_event("review.published", "intake", ("storage.facts",), published_on=_day(), keep_until=_day())
# Every byte of an upload is sealed; it waits to be checked.
_event("upload.received", "intake", ("intake.work",), upload=_id())
# An upload was checked and is a document now.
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
# What a document is called on pages, such as H-03; for one of the partnership's own or an answer to
# a question, whom it is for.
_event(
    "document.named",
    "intake",
    ("redaction.facts", "storage.facts"),
    document=_id(),
    reference=_id(),
    purpose=_code(),
    audience=_audience(),
)
# Who wrote a document and may not approve it; for a letter, its only audience.
_event(
    "document.written",
    "intake",
    ("redaction.facts",),
    document=_id(),
    people=_ids(),
    audience=_audience(),
)
# An upload was refused.
_event(
    "document.refused",
    "intake",
    ("notification.work",),
    upload=_id(),
    reason=_code(),
    agency=_id(),
    person=_id(),
)
# A letter is not in English.
_event(
    "document.translated",
    "intake",
    ("redaction.facts", "storage.facts"),
    document=_id(),
    language=_code(),
)
# A report is the final one, so it is to be read as the public.
_event("report.finished", "intake", ("redaction.facts",), document=_id())
# After signing: whether the notification disagrees with the register, which holds an unsent pack.
_event("register.compared", "intake", ("notification.work",), differs=_flag())
# Two people agreed to delete a wrong child's file.
_event("deletion.agreed", "intake", ("storage.facts",), document=_id(), first=_id(), second=_id())
# A correction was accepted, so this version may not be used.
_event("document.replaced", "intake", ("redaction.facts", "storage.facts"), document=_id())
# The document may not be used.
_event(
    "document.withdrawn",
    "intake",
    ("redaction.facts", "storage.facts", "notification.work"),
    document=_id(),
    reason=_code(),
    person=_id(),
)
# An agency's files with these bytes are held, closed as the wrong child's, or released.
_event(
    "wrong-file.decided",
    "intake",
    ("redaction.facts",),
    sha256=_hash(),
    agency=_id(),
    access=_code(),
)
# An agency signed that it holds nothing.
_event(
    "nil-return.signed",
    "intake",
    ("notification.work",),
    request=_id(),
    agency=_id(),
    person=_id(),
)
# When the rapid review or the local review is due, for the redaction queue; empty once its clock
# has stopped.
_event("deadline.changed", "intake", ("redaction.facts",), clock=_id(), code=_id(), due_on=_day())
# A clock moved, or a reminder is due.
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
# A decision that was sent for checking takes these documents to the Panel.
_event("annexes.chosen", "intake", ("redaction.facts",), annexes=_ids())
# A decision's text, or the reasons of a dissent, is to be checked for identifiers.
_event(
    "decision.prepared",
    "intake",
    ("redaction.work",),
    decision=_id(),
    version=_count(),
    object=_id(),
    content_hash=_hash(),
)
# The text identifies nobody, or the reasons of a dissent identify somebody: these people may sign.
_event(
    "decision.opened-for-signature",
    "intake",
    ("notification.work",),
    decision=_id(),
    version=_count(),
    content_hash=_hash(),
    people=_ids(),
)
# A signature in this sealed object has lapsed, so no pack may leave with that object.
_event("signatures.lapsed", "intake", ("notification.work",), signatures=_id())
# One seat signed, or dissented with reasons that were cleared.
_event(
    "decision.signed",
    "intake",
    ("notification.work",),
    decision=_id(),
    version=_count(),
    seat=_code(),
    person=_id(),
)
# A second reader found that these marked words identify nobody; the text is to be checked again.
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
# Drafted: a version opened for signature, or its seats or signatories changed; `signatures` holds
# the cover and no signature. Completed: every seat has signed one version. In both,
# `sin_reference` is `_in-cover`: the reference is in the sealed cover.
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
# As `decision.completed`, for a decision whose pack had gone another way by then.
_event(
    "decision.completed-after-sending",
    "intake",
    ("notification.work",),
    decision=_id(),
    version=_count(),
    object=_id(),
    signatures=_id(),
    content_hash=_hash(),
    sin_reference=_id(),
    annexes=_ids(),
    sent_at=_instant(),
)
# The manager recorded that a pack went another way, or that the Panel acknowledged it.
_event(
    "panel.pack-noted",
    "intake",
    ("notification.work",),
    decision=_id(),
    version=_count(),
    acknowledged=_flag(),
    at=_instant(),
)
# The manager took back a record about a pack, or one that stopped it. ``sent_at`` and
# ``acknowledged_at`` hold what her records still say. A pack that has not gone waits for her word.
_event(
    "panel.note-taken-back",
    "intake",
    ("notification.work",),
    decision=_id(),
    version=_count(),
    sent_at=fields.AwareDateTime(required=True, allow_none=True),
    acknowledged_at=fields.AwareDateTime(required=True, allow_none=True),
)
# A sealed notice is to be emailed to a national body, with these editions attached.
_event(
    "dispatch.requested",
    "intake",
    ("notification.facts",),
    dispatch=_id(),
    to=_code(),
    object=_id(),
    editions=_ids(),
)
# The notice went another way or is out of date, and is not sent.
_event("dispatch.closed", "intake", ("notification.facts",), dispatch=_id(), reason=_code())
# Something that a restore closed was reopened or ended.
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
# A manager has decided on somebody's roles on a case after a restore. Ended roles are revoked
# first.
_event("role-hold.lifted", "intake", ("redaction.facts",), hold=_id())
# The relative's release limits this guest's.
_event("advocate.admitted", "intake", ("storage.facts",), person=_id(), relative=_id())
# A guest's address and link, sealed under the case's key, have a new version.
_event(
    "guest.contact-changed",
    "intake",
    ("notification.facts",),
    person=_id(),
    contact=_id(),
    revision=_count(),
)
# A guest who was stored under the directory's key was moved to the case's key. Their contact
# details are to follow.
_event("guest.resealed", "intake", ("notification.work",), person=_id(), revision=_count())
# Whether parallel proceedings keep anything new from the relatives' releases. All may be told.
_event("family-hold.changed", "intake", ("storage.facts",), held=_flag())
# The same, while the whole family or the people in `not_told` are not to be told yet.
_event(
    "family.not-told",
    "intake",
    ("storage.facts",),
    held=_flag(),
    nobody_told=_flag(),
    not_told=_ids(),
)
# Whether an open subject access or freedom of information request forbids destruction.
_event("request-hold.changed", "intake", ("storage.facts",), held=_flag())
# Which documents a subject access requester may not get yet: the `harmful` and `waiting` references
# and, while `open`, every health record. `cleared` gives the last day for a document.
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
# Whose copies answer a subject access request, and whether it is open. It is repeated after each
# start.
_event(
    "requester.changed",
    "intake",
    ("redaction.facts",),
    request=_id(),
    audience=_audience(),
    open=_flag(),
)
# --- redaction --------------------------------------------------------------------------------
# A document's tables are to be searched for a chronology, and its rows proved for each edition's
# audience.
_event(
    "chronology.requested", "redaction", ("redaction.work",), document=_id(), request=_maybe_id()
)
# How many rows a document's chronology has, how many need mending, and whether its columns are
# confirmed.
_event(
    "chronology.read",
    "redaction",
    ("intake.facts", "storage.facts"),
    document=_id(),
    rows=_count(),
    flagged=_count(),
    confirmed=_flag(),
)
# Progress of reading; or, with `stage` `submitted`, `sent-back` or `approved`, what people have
# done with the document; with `wanted` or `not-wanted`, whether it waits for a second reader, and
# in `total` for how many relatives an officer is to choose passages.
_event(
    "document.progress",
    "redaction",
    ("intake.facts",),
    document=_id(),
    stage=_code(),
    done=_count(),
    total=_count(),
)
# Whether anybody is to get a redacted copy of a document. It is told once the document is read,
# and whenever that changes.
_event("document.needed", "redaction", ("intake.facts",), document=_id(), needed=_flag())
# A file was closed, held or released as the twin of a wrong child's file, which has this hash.
_event(
    "file.access-changed",
    "redaction",
    ("storage.facts", "intake.facts"),
    item=_id(),
    document=_id(),
    version=_count(),
    path=_id(),
    sha256=_hash(),
    access=_code(),
)
# An officer has held a document that seems to be about the wrong child.
_event("document.held", "redaction", ("intake.facts",), document=_id(), person=_id())
# A document cannot be read and is held back.
_event(
    "document.quarantined",
    "redaction",
    ("intake.facts", "notification.work"),
    document=_id(),
    reason=_code(),
)
# A document was read and its proposals wait for decisions.
_event(
    "document.proposed",
    "redaction",
    ("intake.facts", "notification.work"),
    document=_id(),
    version=_count(),
    proposals=_count(),
)
# A decided document waits for the second reader.
_event(
    "review.submitted",
    "redaction",
    ("notification.work",),
    document=_id(),
    version=_count(),
    person=_id(),
)
# Documents wait for this officer or second reader.
_event("review.waiting", "redaction", ("notification.work",), membership=_id(), person=_id())
# Work came after this person's email of an earlier day. Today's goes only if some still waits.
_event("work.asked", "notification", ("redaction.facts",), person=_id())
# The answer to `work.asked`: how many documents of the case wait for the person now.
_event("work.counted", "redaction", ("notification.work",), person=_id(), documents=_count())
# Where the answer identifies somebody, each as `field.start.end.category`. Without marks its reader
# may see it.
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
# An older form of `schedule.listed`, without `taken_out`. Only an earlier release sends it.
_event("schedule.prepared", "redaction", ("intake.work",), **_SCHEDULE)
# The copies that answer an information request, the documents that are withheld or left out, and
# each `document.way` in which a copy differs from its original.
_event(
    "schedule.listed",
    "redaction",
    ("intake.work",),
    **_SCHEDULE,
    taken_out=fields.List(_id(), required=True),
)
# The case's files are to be searched for this document's names.
_event("names.changed", "redaction", ("redaction.work",), document=_id())
# An officer has a document read again from the same original, as this version.
# Or a wrong child's document is to be unpacked, because it was withdrawn before it was read.
_event("reading.requested", "redaction", ("redaction.work",), document=_id(), version=_count())
# A confirmed role, a label, the register or a secret changed. No key has roles until this version
# is listed.
_event("roles.changed", "redaction", ("redaction.work", "storage.facts"), version=_count())
# The sealed roles that each audience may read.
_event("roles.listed", "redaction", ("storage.facts",), version=_count(), object=_id())
# The case identity register has a new version; documents are read again.
_event("register.changed", "redaction", ("redaction.work",), version=_count())
# The case was converted after an upgrade; documents that relatives have are searched again.
_event("case.upgraded", "redaction", ("redaction.work",), version=_count())
# These proved copies must not be sent or published until they are searched for this register.
_event("copies.unsearched", "redaction", ("storage.facts",), version=_count(), editions=_ids())
# The documents of these copies were searched for this version of the register, and they stay open.
_event("copies.searched", "redaction", ("storage.facts",), version=_count(), editions=_ids())
# The case cannot be converted after an upgrade. Its copies wait, and administrators are told.
_event("conversion.failed", "redaction", ("storage.facts", "intake.facts"))
# Work waits, because the name model is missing. It is sent again each day.
_event("name-model.missing", "redaction", ("intake.facts",))
# Work waits, because the kernel has no Landlock. It is sent again each day.
_event("landlock.missing", "redaction", ("intake.facts",))
# PDFs and pictures wait, because tesseract is missing. It is sent again each day.
_event("tesseract.missing", "redaction", ("intake.facts",))
# The case has been converted after all, so its copies wait no longer.
_event("conversion.finished", "redaction", ("storage.facts",))
# Nobody may read or send this copy for now, or it may be read again. The latest event holds.
_event(
    "edition.paused",
    "redaction",
    ("storage.facts", "intake.facts"),
    edition=_id(),
    document=_id(),
    audience=_audience(),
    paused=_flag(),
)
# An officer asks these authors of a paper to change the words in a sealed list.
_event(
    "author-list.sent", "redaction", ("intake.facts",), document=_id(), object=_id(), people=_ids()
)
# An earlier release changed dates or ages in so many papers unasked.
_event("papers.altered", "redaction", ("intake.facts",), papers=_count())
# Copies that show hidden words were closed by an upgrade, or after their sources were destroyed.
_event("copies.closed", "redaction", ("intake.facts",), copies=_count())
# An earlier release gave relatives so many copies with a passage that nobody was asked about.
_event("copies.unasked", "redaction", ("intake.facts",), copies=_count())
# Whether names for the reviewer who holds `membership` await a second reader other than `by`.
_event("names.awaited", "redaction", ("intake.facts",), membership=_id(), by=_ids(), waits=_flag())
# So many ticks of an earlier release give a relative several names of one person.
_event("names.unpicked", "redaction", ("intake.facts",), ticks=_count())
# The secrets of this or a linked case changed; documents and typed text are searched again.
_event("secrets.changed", "redaction", ("redaction.work", "intake.facts"), version=_count())
# The labels of up to 300 people on this version of the register, children first, and the sealed
# register that holds their details.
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
# One file is to be built and proved for one audience. A picture's may come twice.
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
# An edition was built, verified and sealed.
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
# Every readable file of a document is proved for one audience.
_event(
    "document.proved",
    "redaction",
    ("notification.facts", "intake.facts"),
    document=_id(),
    version=_count(),
    audience=_audience(),
    editions=_ids(),
)
# An edition was stopped and discarded.
_event(
    "edition.blocked",
    "redaction",
    ("intake.facts", "notification.work"),
    edition=_id(),
    document=_id(),
    audience=_audience(),
    reason=_code(),
)
# An edition is no longer valid.
_event(
    "edition.withdrawn",
    "redaction",
    ("storage.facts", "notification.facts", "intake.facts"),
    edition=_id(),
    document=_id(),
    audience=_audience(),
    reason=_code(),
)
# A question has arisen about a live copy for the Panel, the public or a subject access requester,
# or the last one is answered.
_event(
    "edition.questioned",
    "redaction",
    ("intake.facts",),
    edition=_id(),
    document=_id(),
    audience=_audience(),
    open=_flag(),
)
# A text for signature identifies nobody.
_event(
    "decision.cleared",
    "redaction",
    ("intake.work", "notification.work"),
    decision=_id(),
    version=_count(),
    content_hash=_hash(),
)
# A text for signature contains identifiers; `places` counts them.
_event(
    "decision.blocked",
    "redaction",
    ("intake.work", "notification.work"),
    decision=_id(),
    version=_count(),
    places=_count(),
)
# Where those places are, each as `field.start.end.category`.
_event(
    "decision.marked", "redaction", ("intake.work",), decision=_id(), version=_count(), marks=_ids()
)
# --- storage ----------------------------------------------------------------------------------
# A recipient may read from now on.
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
# A recipient who could read already has another last day.
_event("release.expiry-changed", "storage", ("intake.facts",), release=_id(), expires_at=_instant())
# The recipient's access was revoked.
_event(
    "release.recalled",
    "storage",
    ("notification.work", "intake.facts"),
    release=_id(),
    audience=_audience(),
    person=_id(),
    reason=_code(),
)
# A document left a release because the register or a label changed (`release-correcting`), or is
# back (`release-corrected`).
_event(
    "release.changed",
    "storage",
    ("notification.work",),
    release=_id(),
    person=_id(),
    notice=_code(),
)
# A document was approved for somebody whose release has ended: they cannot read it.
_event(
    "release.joined-late",
    "storage",
    ("notification.work",),
    release=_id(),
    audience=_audience(),
    person=_id(),
)
# A hold forbids deleting the file.
_event("deletion.stopped", "storage", ("intake.facts",), document=_id())
# Whether an export of this case, or of all, awaits somebody other than `by`, and until when.
_event("export.awaited", "storage", ("intake.facts",), by=_ids(), waits=_flag(), until=_instant())
# An export that this person proposed was confirmed.
_event("export.agreed", "storage", ("intake.facts",), person=_id())
# A copy of the keyring has not answered for some minutes. It is sent once for each outage.
_event("keyring.away", "storage", ("intake.facts",))
# A night has passed without a good backup. It is sent again each week until there is one.
_event("backup.overdue", "storage", ("intake.facts",))
# A check of the stored files has found a fault, or has stopped running.
_event("check.failed", "storage", ("intake.facts",))
# A wrong child's file left live storage.
_event("document.deleted", "storage", ("redaction.work", "intake.facts"), document=_id())
# The agencies' files are destroyed, so their word hashes go.
_event("sources.destroyed", "storage", ("redaction.work",), key=_id())
# Destroying a `part` of a case was proposed, withdrawn, confirmed or stopped. Once the whole case
# is confirmed, its review is taken down. The latest event holds.
_event(
    "destruction.changed",
    "storage",
    ("intake.work",),
    proposal=_id(),
    part=_code(),
    state=_code(),
    actor=_id(),
)
# Two people destroyed the whole case: its clocks stop and it accepts nothing more.
_event("case.destroyed", "storage", ("intake.facts",), key=_id())
# --- notification -----------------------------------------------------------------------------
# The Panel's receipt for a pack was verified and is on record.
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
# A delivery needs a person.
_event(
    "delivery.failed",
    "notification",
    ("intake.facts",),
    delivery=_id(),
    reason=_code(),
    attempts=_count(),
)
# The mail server took an email about a request, or the first attempt failed.
_event(
    "request.emailed", "notification", ("intake.facts",), request=_id(), person=_id(), sent=_flag()
)
# This guest's contact details under the directory's key can be deleted.
_event("contact.resealed", "notification", ("storage.work",), person=_id())
# A pack is ready, so the Panel's secretariat may read these annexes; none once it is held back.
_event("pack.readable", "notification", ("storage.facts",), pack=_id(), documents=_ids())
# A notice was sent or rehearsed, is stuck, is tried again, or was stopped.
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
# A failed delivery arrived, or was restarted or cancelled.
_event("delivery.settled", "notification", ("intake.facts",), delivery=_id())
# The mail server took the email to the Panel's mailbox.
_event(
    "panel.pack-sent",
    "notification",
    ("intake.work",),
    decision=_id(),
    pack=_id(),
    sent_at=_instant(),
)
# What was reported of this pack up to that time was only practice: the Panel does not have it.
_event(
    "panel.pack-rehearsed",
    "notification",
    ("intake.work",),
    decision=_id(),
    pack=_id(),
    at=_instant(),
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
