"""Which tables and columns the account reads, by service. The only place that names them."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Table:
    """One table of one service and the columns that are read of it.

    Data of an earlier release may lack an ``optional`` table, which is then empty, or some of its
    columns, which are then None.
    """

    service: str
    name: str
    columns: tuple[str, ...]
    optional: bool = False


DOCUMENT = Table(
    "intake",
    "document",
    ("id", "case", "version", "object", "sha256", "size", "state", "upload"),
)
REVIEW = Table("redaction", "review", ("id", "case", "version", "object", "state"))
EDITION = Table(
    "redaction",
    "edition",
    (
        "id",
        "case",
        "document",
        "version",
        "item",
        "audience",
        "object",
        "certificate",
        "sha256",
        "state",
    ),
)


def _decisions(name: str, columns: str) -> Table:
    return Table("redaction", name, tuple(columns.split()), optional=True)


SHOWN_PICTURES = _decisions("edition", "id pictures")
ITEM = _decisions("item", "id document version path object")
SUBMISSION = _decisions("review", "id agency state submitted_at register_version")
REGISTER = _decisions("case_register", "id version")
PASSAGE = _decisions(
    "passage", "id case item document version start end whole audiences repeat lost"
)
RISK_ANSWER = _decisions("risk_answer", "id document audience kind")
SECRET_SEARCH = _decisions("secret_search", "id origins")
PAGE_COPY = _decisions("page_copy", "id item source_document source_item identical same stretches")
PROPOSAL = _decisions("proposal", "id item start end state decided_by decided_at")
HEALTH_HOLD = Table(
    "storage", "health_hold", ("id", "case", "audience", "waiting", "harmful"), optional=True
)
TITLE = Table("storage", "document_title", ("id", "reference"), optional=True)
DECISIONS = (
    ITEM, SUBMISSION, PASSAGE, RISK_ANSWER, SECRET_SEARCH, PAGE_COPY, HEALTH_HOLD, TITLE,
    SHOWN_PICTURES, REGISTER,
)  # fmt: skip
"""Read after ``TABLES``; of ``PROPOSAL``, only the accepted marks of files that have a twin."""
CASE_KEY = Table("storage", "case_key", ("id", "state"))
OBJECT = Table(
    "storage",
    "object",
    (
        "id",
        "case",
        "document",
        "version",
        "kind",
        "audience",
        "size",
        "sha256",
        "sealed_sha256",
        "sealed_size",
        "key_id",
        "blob",
        "state",
        "log_index",
    ),
)
RETIRED_BLOB = Table("storage", "retired_blob", ("id",))
LOG_LEAF = Table(
    "storage",
    "log_leaf",
    (
        "id",
        "entry",
        "entry_kind",
        "case",
        "document",
        "actor",
        "body",
        "leaf_hash",
        "path",
        "checkpoint",
        "at",
    ),
)
LOG_STATE = Table("storage", "log_state", ("id", "size", "frontier", "checkpoint"))
EDITION_FACT = Table("storage", "edition_fact", ("id", "object", "state"))
RELEASE = Table("storage", "release", ("id", "case", "audience", "person", "state"))
RELEASE_ITEM = Table(
    "storage", "release_item", ("id", "release", "edition", "document", "object", "state")
)
DELIVERY = Table(
    "notification",
    "delivery",
    ("id", "kind", "case", "subject", "template", "person", "state", "attempts"),
)
PACK = Table("notification", "pack", ("id", "case", "decision", "version", "sha256", "state"))

SERVICES = ("intake", "redaction", "storage", "notification")
OUTBOXES = tuple(Table(one, "event_outbox", ("id", "type", "case_id")) for one in SERVICES)
INBOXES = tuple(Table(one, "event_inbox", ("id", "queue")) for one in SERVICES)
QUEUED = Table("bus", "queue_messages", ("id", "died_at"), optional=True)
"""The bus's messages, where it shares the services' database. A broker's cannot be seen."""

ROUTES: dict[str, tuple[str, ...]] = {
    "account.changed": ("notification.facts",),
    "advocate.admitted": ("storage.facts",),
    "contact.resealed": ("storage.work",),
    "guest.contact-changed": ("notification.facts",),
    "guest.resealed": ("notification.work",),
    "answer.checked": ("intake.work",),
    "answer.written": ("redaction.work",),
    "case.destroyed": ("intake.facts",),
    "case.details-entered": ("redaction.facts",),
    "duplicate.closed": ("storage.facts",),
    "document.held": ("intake.facts",),
    "exact-dates.chosen": ("redaction.facts",),
    "agencies.listed": ("redaction.facts",),
    "case.notice": ("notification.facts",),
    "case.linked": ("redaction.facts",),
    "case.opened": ("redaction.facts", "storage.facts", "notification.facts"),
    "clock.changed": ("notification.facts",),
    "author-list.sent": ("intake.facts",),
    "papers.altered": ("intake.facts",),
    "copies.closed": ("intake.facts",),
    "copies.unasked": ("intake.facts",),
    "names.unpicked": ("intake.facts",),
    "deletion.agreed": ("storage.facts",),
    "deletion.stopped": ("intake.facts",),
    "document.deleted": ("redaction.work", "intake.facts"),
    "export.awaited": ("intake.facts",),
    "names.awaited": ("intake.facts",),
    "export.agreed": ("intake.facts",),
    "backup.overdue": ("intake.facts",),
    "check.failed": ("intake.facts",),
    "keyring.away": ("intake.facts",),
    "sources.destroyed": ("redaction.work",),
    "deadline.changed": ("redaction.facts",),
    "decision.blocked": ("intake.work", "notification.work"),
    "decision.cleared": ("intake.work", "notification.work"),
    "decision.completed": ("notification.work",),
    "decision.completed-after-sending": ("notification.work",),
    "decision.marked": ("intake.work",),
    "decision.opened-for-signature": ("notification.work",),
    "decision.passed": ("redaction.work",),
    "decision.prepared": ("redaction.work",),
    "signatures.lapsed": ("notification.work",),
    "decision.signed": ("notification.work",),
    "request.emailed": ("intake.facts",),
    "delivery.failed": ("intake.facts",),
    "delivery.settled": ("intake.facts",),
    "dispatch.changed": ("intake.work",),
    "dispatch.closed": ("notification.facts",),
    "dispatch.requested": ("notification.facts",),
    "chronology.read": ("intake.facts", "storage.facts"),
    "roles.changed": ("redaction.work", "storage.facts"),
    "roles.listed": ("storage.facts",),
    "chronology.requested": ("redaction.work",),
    "services.asked": ("redaction.facts",),
    "document.accepted": ("redaction.work", "notification.work"),
    "reading.requested": ("redaction.work",),
    "report.finished": ("redaction.facts",),
    "document.translated": ("redaction.facts", "storage.facts"),
    "document.named": ("redaction.facts", "storage.facts"),
    "question.asked": ("storage.facts",),
    "question.answered": ("storage.facts",),
    "document.written": ("redaction.facts",),
    "annexes.chosen": ("redaction.facts",),
    "document.needed": ("intake.facts",),
    "document.progress": ("intake.facts",),
    "document.proposed": ("intake.facts", "notification.work"),
    "document.proved": ("notification.facts", "intake.facts"),
    "document.quarantined": ("intake.facts", "notification.work"),
    "document.refused": ("notification.work",),
    "document.replaced": ("redaction.facts", "storage.facts"),
    "document.withdrawn": ("redaction.facts", "storage.facts", "notification.work"),
    "edition.approved": ("redaction.work",),
    "edition.blocked": ("intake.facts", "notification.work"),
    "edition.proved": ("storage.work", "notification.facts", "intake.facts"),
    "edition.paused": ("storage.facts", "intake.facts"),
    "edition.questioned": ("intake.facts",),
    "edition.withdrawn": ("storage.facts", "notification.facts", "intake.facts"),
    "file.access-changed": ("storage.facts", "intake.facts"),
    "wrong-file.decided": ("redaction.facts",),
    "destruction.changed": ("intake.work",),
    "family-hold.changed": ("storage.facts",),
    "family.not-told": ("storage.facts",),
    "health-hold.changed": ("storage.facts",),
    "membership.granted": ("redaction.facts", "storage.facts", "notification.facts"),
    "membership.revoked": ("redaction.facts", "storage.facts", "notification.facts"),
    "nil-return.signed": ("notification.work",),
    "pack.drafted": ("notification.work",),
    "pack.readable": ("storage.facts",),
    "panel.note-taken-back": ("notification.work",),
    "panel.pack-noted": ("notification.work",),
    "panel.pack-rehearsed": ("intake.work",),
    "panel.pack-sent": ("intake.work",),
    "panel.receipt-recorded": ("intake.work",),
    "person.access-changed": ("redaction.facts", "storage.facts", "notification.facts"),
    "person.contact-changed": ("notification.facts",),
    "emails.chosen": ("notification.facts",),
    "reading.chosen": ("redaction.facts",),
    "names.changed": ("redaction.work",),
    "register.compared": ("notification.work",),
    "conversion.failed": ("storage.facts", "intake.facts"),
    "name-model.missing": ("intake.facts",),
    "landlock.missing": ("intake.facts",),
    "tesseract.missing": ("intake.facts",),
    "conversion.finished": ("storage.facts",),
    "copies.searched": ("storage.facts",),
    "copies.unsearched": ("storage.facts",),
    "register.changed": ("redaction.work",),
    "case.upgraded": ("redaction.work",),
    "register.people-listed": ("intake.facts",),
    "secrets.changed": ("redaction.work", "intake.facts"),
    "release.changed": ("notification.work",),
    "release.expiry-changed": ("intake.facts",),
    "release.joined-late": ("notification.work",),
    "release.opened": ("notification.work", "intake.facts"),
    "release.recalled": ("notification.work", "intake.facts"),
    "request-hold.changed": ("storage.facts",),
    "requester.changed": ("redaction.facts",),
    "schedule.listed": ("intake.work",),
    "schedule.prepared": ("intake.work",),
    "request.issued": ("notification.work",),
    "restore-hold.decided": ("storage.facts", "notification.facts"),
    "role-hold.lifted": ("redaction.facts",),
    "review.published": ("storage.facts",),
    "review.submitted": ("notification.work",),
    "review.waiting": ("notification.work",),
    "upload.received": ("intake.work",),
    "work.asked": ("redaction.facts",),
    "work.counted": ("notification.work",),
}
"""Which queues hear each type of event."""

TABLES = (
    DOCUMENT,
    REVIEW,
    EDITION,
    CASE_KEY,
    OBJECT,
    RETIRED_BLOB,
    LOG_LEAF,
    LOG_STATE,
    EDITION_FACT,
    RELEASE,
    RELEASE_ITEM,
    DELIVERY,
    PACK,
    *INBOXES,
    *OUTBOXES,
)
"""In reading order: a service is read before those that it relies on, for on SQLite each is seen
at a moment of its own."""
