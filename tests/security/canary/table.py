"""Who reads each marker. The first row with a matching pattern holds; nobody else may see it.

Each reader of a row must really see it, so that a blind sweep fails, unless written with ``?``.
Besides the story's people, readers are ``disk`` (the data folder and the process log), ``mail``
(any email to a person), the national bodies' mailboxes, ``requester`` (the files of a freedom of
information answer) and ``export`` (that of the first case). The other partners and the
deputy may read what ``partner`` may. ``leaver`` is a reviewer who only makes a token.
"""

from fnmatch import fnmatchcase
from functools import cache

from tests.security.canary.story import ACCOUNTS

GUESTS = ("father-a", "advocate", "housing-guest")
_BODIES = "?panel-mailbox ?dfe-mailbox ?ofsted-mailbox ?nspcc-mailbox"
_SIGNED_IN = " ".join(f"?{one}" for one in (*ACCOUNTS, *GUESTS))
_PUBLIC = f"stranger {_SIGNED_IN} {_BODIES}"
_LEADS = "manager partner"
_REDACTORS = "officer approver"
_STAFF = f"{_LEADS} {_REDACTORS}"
_SOURCE = f"{_REDACTORS} ?school"  # the school sent it
_NAMES = f"{_SOURCE} ?manager ?partner"
_FATHER_A = "father-a advocate"
_SECRETARIAT = "panel national-manager"
_PACK = "panel-mailbox ?panel ?national-manager"
_AGENCIES = "school hospital housing-guest"
_FACT_CHECK = "hospital"  # it reads the partners' copy of the draft report
_SECOND = "manager-2 partner-2"

READERS = {
    # What identifies a case.
    "case id, case reference": f"manager auditor disk ?mail ?requester ?leaver {_SIGNED_IN} {_BODIES}",
    # Secrets, and the text around them.
    "register Child A": f"{_NAMES} hospital ?housing-guest ?police",  # agencies are asked about the child
    "register Father A": f"{_NAMES} {_FATHER_A}",
    "register Father B": f"{_NAMES} father-b",
    "register Lodger 1": f"{_NAMES} reviewer",  # see ONLY_AT
    "register *, words taken out": _NAMES,
    "passage from Father A": f"{_SOURCE} {_LEADS} {_FACT_CHECK} reviewer {_PACK} father-b",
    "passage from relatives": f"{_SOURCE} {_LEADS} {_FACT_CHECK} reviewer {_PACK}",
    "passage from the reviewer": f"{_SOURCE} {_LEADS} {_FACT_CHECK} {_PACK} {_FATHER_A} father-b",
    # A manager reads what others paste, in order to answer it or have it changed.
    "passage from partners": f"{_SOURCE} ?manager reviewer {_FATHER_A} father-b",
    "passage from the Panel": f"{_SOURCE} {_LEADS} {_FACT_CHECK} reviewer {_FATHER_A} father-b",
    "passage from the public": f"{_SOURCE} {_LEADS} {_FACT_CHECK} reviewer {_PACK} {_FATHER_A} father-b",
    "passage from all outside": f"{_SOURCE} {_LEADS}",  # for pasting; not in the report
    "picture * from Father A": f"{_SOURCE} ?hospital {_LEADS} father-b",
    "chosen passage": f"{_SOURCE} {_LEADS} father-b",
    # The father has copies of these three, which are paused.
    "unasked note, unasked scan": f"{_SOURCE} {_LEADS}",
    "barred unasked note": _SOURCE,
    "unchosen passage": f"{_SOURCE} {_LEADS}",
    "Word file": f"{_SOURCE} {_LEADS} {_FATHER_A} father-b requester",
    "text of the report": _PUBLIC,
    "text of the *": f"{_SOURCE} {_LEADS} reviewer {_PACK} {_FATHER_A} father-b",
    # A typed title goes only to those from whom nothing in its file is withheld.
    "redaction/documents/titles.*": f"{_REDACTORS} ?manager ?partner father-b",
    # Guests, and what relatives say.
    "guest guests.name": f"{_LEADS} auditor father-a",
    "guest link.name": "manager ?auditor housing-guest",
    "guest *, taking-part/advocate.reach": "manager",
    "family-way.*, family-advocate.*": "manager ?father-b",  # noted for him
    "family-part/contribution.*": _STAFF,
    "taking-part/advocate.name": f"manager auditor {_FATHER_A}",
    "taking-part/contribution.*": f"{_STAFF} reviewer",
    "taking-part/*, father-a *": "manager father-a",
    "family.text": f"{_STAFF} father-b",
    "family-contact.*": f"manager {_FATHER_A} father-b",
    # Answers to requests for information.
    "subject-access-request information-answer.*": f"{_STAFF} {_FATHER_A}",
    "foi-request information-answer.*": f"{_STAFF} requester",
    # With agencies.
    "*uploads.media_type, idempotency key": "",
    "papers.name": f"manager {_REDACTORS}",  # on the case's board
    "uploads.name": f"manager {_REDACTORS} school",
    "scan uploads.name": f"manager {_REDACTORS} hospital",
    "second uploads.name": "manager-2 officer-2 police",
    "requests.*": f"manager {_AGENCIES}",
    "extension.*": "manager",
    "nil-return.*": "manager housing-guest",
    "marked passage, answer.answer": f"{_STAFF} reviewer",  # the hospital is not quoted to itself
    "questions/forward.*": f"{_STAFF} reviewer hospital",  # a typed answer repeats the question
    "question.*": "manager hospital",
    "recommendations.*": f"{_LEADS} hospital",
    "draft-comment.*, comment-answer.*, recommendation.*": f"{_LEADS} reviewer hospital",
    # With the Panel.
    "notification.reference": f"{_STAFF} ?auditor {_PACK} {_BODIES}",
    "decision.*, decisions/sign.*, signatories.*, seats/name.*": f"{_LEADS} ?approver {_PACK}",
    "panel-*": f"{_LEADS} {_SECRETARIAT}",
    "panel *": "manager panel",
    "reviewer-pool.*": f"{_PUBLIC} ?disk",
    # With the reviewer.
    "terms-of-reference.*": f"{_STAFF} deputy reviewer",
    "meeting*, action-done.*, reviewer-request.*, reviewer-answer.*": f"{_LEADS} reviewer",
    "reviewer *": "manager reviewer",
    "token of the reviewer": "?reviewer",  # once, in the answer that made it
    "library/*/note.*, library/*/passages.*, redaction/chronology/marks.*": "reviewer",
    # The second case, and the national review of both.
    "second register *, second words *, second passage *, second text *": f"{_SECOND} officer-2 ?police",
    "second notification.reference": f"{_SECOND} officer-2 ?auditor ?panel ?national-manager",
    "second cases.*, second notification.*": f"{_SECOND} officer-2",
    "second requests.*, second uploads.*": "manager-2 police",
    "second *": "manager-2 ?partner-2",
    "national national-decision.*, national terms-of-reference.*": f"national-manager ?panel {_LEADS} {_SECOND}",
    "national meeting.*": "national-manager national-reviewer",
    "national *": "national-manager",
    "national-terms.*": f"{_LEADS} national-manager",
    # Within the case. A new field that only its manager and partners read needs no row.
    "facts.*, notification.*": _STAFF,
    # A confirmed role is in the keys of those who work on the review, and of no relative.
    "redaction/table/changes.role": f"{_REDACTORS} reviewer ?partner ?panel ?national-manager",
    # The copies to whose closing somebody agrees are compared, and never stored or shown.
    "redaction/table/*.shown_copies": "",
    "redaction/table/changes.*": _REDACTORS,
    "redaction/documents/passages/check.note": "officer",
    "redaction/documents/risks.*": "approver ?officer",
    "*": _LEADS,
}

ONLY_AT = {
    ("register Lodger 1", "reviewer"): {
        "/library/bundles/<release>/labels",
        "/library/bundles/<release>/read/<item>/pages/<int:page>/name",
    },
}
"""By marker and reader, the pages on which that reader must see it. Anywhere else it is a leak."""

OUTSIDE_THE_CASE = "case *, reviewer-pool.*, second *, national *"
ENDS = {
    "recall": ("reviewer father-b", "case *"),
    "expire": (_FATHER_A, "case *, taking-part/*, father-a *, family-contact.*"),
    "remove": (
        "national-reviewer approver deputy housing-guest stranger",
        "case *, reviewer-pool.*",
    ),
    "destroy": ("*", OUTSIDE_THE_CASE),
}
"""After each of these steps: whose access has ended, and all that is left to them of their rows."""
CLOSED_BY_RESTORE = ("reviewer", "national-reviewer", "father-b", *GUESTS, "stranger")
EXPORTED = "register *, words taken out, passage *, picture *, Word file, text of the *"
"""What the export must hold. It may hold all but ``_NOT_EXPORTED``."""
_NOT_EXPORTED = (
    "second *, national *, library/*/note.*, redaction/chronology/marks.*, *uploads.media_type, "
    "idempotency key, library/*/passages.*, token of the reviewer"
)


def matches(marker: str, patterns: str) -> bool:
    """Whether a marker's name fits one of the patterns."""
    return any(fnmatchcase(marker, one) for one in patterns.split(", "))


@cache
def find_readers(marker: str) -> tuple[set[str], set[str]]:
    """Who must see a marker, and who may."""
    row = next(row for patterns, row in READERS.items() if matches(marker, patterns)).split()
    may = {one.lstrip("?") for one in row}
    if "partner" in may:
        may |= {"deputy", "icb-partner", "police-partner"}
    if not matches(marker, _NOT_EXPORTED):
        may.add("export")
    return {one for one in row if one[0] != "?"}, may
