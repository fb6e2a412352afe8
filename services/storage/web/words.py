"""What codes are called on storage's pages."""

from services.storage.domain.releases import (
    CASE_DESTROYED,
    MANAGER_REASONS,
    MEMBERSHIP_REVOKED,
    RELATIVE_CLOSED,
)
from services.storage.transparency.witnessing import WitnessState
from shared.domain.copies.audience import Audience
from shared.domain.copies.closing_reasons import IN_WORDS
from shared.domain.errors import Invalid
from shared.domain.wrong_child import TWIN_REASONS_IN_WORDS
from shared.records.restore_holds import ENDED_AFTER_RESTORE

REASONS = {
    **MANAGER_REASONS,
    MEMBERSHIP_REVOKED: "The person left the case",
    RELATIVE_CLOSED: "The relative has no access, or has encrypted downloads",
    CASE_DESTROYED: "The case was destroyed",
    ENDED_AFTER_RESTORE: "Access was not reopened after Lockgate was restored from a backup",
}
LOG_REASONS = {
    **{
        code: words[0].upper() + words[1:]
        for code, words in (IN_WORDS | TWIN_REASONS_IN_WORDS).items()
    },
    **REASONS,
}

WITNESS_STATES = {
    WitnessState.UNASKED: "Not asked yet",
    WitnessState.COSIGNED: "Has cosigned",
    WitnessState.AWAY: "Does not answer",
    WitnessState.REFUSED: "Refuses to cosign",
    WitnessState.UNUSABLE: "Answers with a signature that is not its own",
    WitnessState.AHEAD: "Saw more entries than there are",
    WitnessState.DIFFERS: "Saw other entries",
}

KINDS = {
    "object.opened": "Opened",
    "object.refused": "Refused to open",
    "object.faulty": "Found lost or altered in the store",
    "store.orphan-removed": "Removed a stored file that belongs to nothing",
    "object.sealed": "Stored",
    "object.discarded": "Working copy deleted",
    "release.opened": "Access given",
    "release.item-added": "Document shared",
    "release.item-removed": "Document no longer shared",
    "request-hold.set": "Kept for an information request",
    "request-hold.lifted": "Every information request is closed",
    "family-hold.set": "New documents held back from the family",
    "health-hold.changed": "Hold on a requester's health records changed",
    "family-hold.lifted": "Hold on the family's documents lifted",
    "release.recalled": "Access removed",
    "reopened-after-restore": "Reopened after a restore",
    "guest-link-checked": "Paused link checked",
    "ended-after-restore": "Ended after a restore",
    "release.expiry-changed": "Last day changed",
    "release.expired": "Access ended",
    "release.downloads-changed": "Downloading allowed or stopped",
    "release.notes-exported": "Recipient downloaded their notes",
    "release.names-shown": "Reviewer looked at the names behind labels",
    "release.bound": "Single PDF made for recipient",
    "release.packaged": "Package made for recipient",
    "release.key-confirmed": "Downloads encrypted to recipient's key",
    "release.key-removed": "Downloads no longer encrypted to a key",
    "reviewer-token-made": "Reviewer made a token for downloading",
    "reviewer-token-ended": "Reviewer's token ended",
    "recipient-key.registered": "Recipient gave a key",
    "case-key.created": "Case key made",
    "case-key.destroying": "Destruction of case decided",
    "case-key.destroyed": "Case key destroyed",
    "case-key.found-erased": "Case key found erased",
    "case-key.rotated": "Case key rotated",
    "case-key.tombstone-removed": "False mark of destruction removed",
    "root-key.rotated": "Root key rotated",
    "root-key.retired": "Old root key given up",
    "keyring.snapshots-set": "Period for snapshots of the keys changed",
    "keyring.away": "A copy of the keyring stopped answering",
    "keyring.back": "Every copy of the keyring answers again",
    "key-job.started": "Rotation begun",
    "key-job.finished": "Rotation finished",
    "key-job.stopped": "Rotation stopped",
    "object.resealed": "Encrypted again",
    "case.held": "Legal hold set",
    "case.hold-lifted": "Legal hold lifted",
    "case.ended": "End of case recorded",
    "case.end-taken-back": "End of case taken back",
    "destruction.proposed": "Destruction of case proposed",
    "destruction.withdrawn": "Proposal to destroy case withdrawn",
    "destruction.confirmed": "Destruction of case confirmed",
    "destruction.stopped": "Destruction of case stopped by a hold",
    "destruction.certified": "Destruction of case certified",
    "export.proposed": "Export proposed",
    "export.confirmed": "Export confirmed",
    "export.withdrawn": "Proposal to export withdrawn",
    "export.started": "Export started",
    "export.resumed": "Export resumed",
    "export.case-included": "Case included in an export",
    "export.finished": "Export finished",
    "log.exported": "Log downloaded",
    "review-sent-back": "Document sent back for more decisions",
    "passage-lift-asked": "Officer asked to stop withholding a passage",
    "passage-lift-refused": "Second reader kept a passage withheld",
    "passages-chosen": "Officer chose the passages that a relative may read",
    "passages-sent-back": "Second reader sent a relative's passages back",
    "unasked-copy-reopened": "Manager let a relative read a copy that nobody could check again",
    "unasked-copy-closed": "Manager closed a copy with a passage that nobody was asked about",
    "passage-lifted": "Second reader agreed to stop withholding a passage",
    "recipient-chosen": "Documents chosen for a recipient",
    "recipient-removed": "Recipient removed from documents",
    "work-assigned": "Documents assigned or unassigned",
    "author-list-sent": "Words to change sent to a document's author",
    "document-held": "Document held, because it may be about the wrong child",
    "reading-requested": "Document to be read again",
    "page-confirmed": "Page with handwriting confirmed by a second reader",
    "child-name-shown": "A relative may read a child's name",
    "child-name-hidden": "A relative may no longer read a child's name",
    "reviewer-names-changed": "Names that a reviewer may know chosen, agreed or removed",
    "label-changed": "Label changed for the whole case",
    "row-decided": "A person, place or number decided for the whole case",
    "row-confirmed": "A decision for the whole case checked by a second reader",
    "labels-joined": "Two labels made one person",
    "labels-parted": "One label made two people",
    "label-dismissed": "A label marked as not a person",
    "label-restored": "A label marked as a person again",
    "edition-approved": "Redacted copy approved",
    "edition-proved": "Redacted copy passed the final check",
    "edition-blocked": "Redacted copy stopped",
    "edition-withdrawn": "Redacted copy withdrawn",
    "forms-read": "Forms of the case read",
    "document.deleted": "A wrong child's file deleted from live storage",
    "deletion.stopped": "Deletion of a file stopped by a hold",
    "link-made": "Link to set a password made",
    "link-agreed": "Link to set a password agreed by a second person",
    "link-used": "Link to set a password used",
    "person-added": "Person added",
    "access-changed": "Person's access changed",
    "api-token-made": "API token made",
    "agency-contact-added": "Agency's contact added",
    "membership-granted": "Role on a case given",
    "referral-read": "Referral read before the case was taken on",
    "record-added": "Record made on a case",
    "chronology-confirmed": "Columns of a chronology confirmed",
    "chronology-row-marked": "Key practice episode marked",
    "chronology-exported": "Chronology downloaded",
    "chronology-blocked": "Download of a chronology stopped",
    "export-made": "Figures, deadlines, a draft or a whole record downloaded",
    "record-checked": "Record checked for identifiers",
    "record-words-passed": "Marked words of a record passed",
}

OBJECTS = {
    "original": "the file as it was sent",
    "part": "an attachment or unlocked copy",
    "upload-part": "a piece of an upload",
    "reading": "its text",
    "rendition": "its pages",
    "edition": "redacted copy",
    "title": "title or search words of a redacted copy",
    "certificate": "certificate of the final check",
    "contact": "contact details",
}

FAULTS = {
    "missing": "Missing",
    "size": "Wrong size",
    "key": "Its key does not open it",
    "rotten": "Altered",
    "orphan": "Belongs to nothing",
}
"""What scrubbing found, in words."""


JOBS = {
    "rotate-case": "Rotate the key of a case",
    "reseal": "Encrypt the documents of a case again",
    "rotate-root": "Rotate the root key",
}


def kind_called(kind: str) -> str:
    """A kind of log entry; one of another service is shown as its code, made readable."""
    return KINDS.get(kind) or kind.replace(".", " ").replace("-", " ").capitalize()


def object_called(kind: str) -> str:
    """What was stored or opened."""
    return OBJECTS.get(kind) or kind.replace("-", " ")


def audience_called(audience: str) -> str:
    """Whom an edition is for, in words; anything else as it stands."""
    try:
        return Audience.parse(audience).called
    except Invalid:
        return audience
