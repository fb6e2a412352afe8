"""A paper is published only by somebody who was shown its changes."""

from services.intake.domain.case_records import WrongFields
from services.intake.handlers.case_records import Kind, Recording, check_open
from shared.web.receipts import Shown, is_receipt_for


def has_seen_changes(receipt: str, edition: str, recording: Recording) -> bool:
    """Return whether the present person was shown the changes of this copy."""
    return is_receipt_for(receipt, Shown.CHANGES, recording.case, edition, recording.desk.vault)


def require_changes_seen(kind: Kind, receipt: str, recording: Recording) -> str:
    """Return the copy whose changes were shown, or nothing if this record needs no such look.

    Raises WrongFields without the receipt for the copy that would be published now.
    """
    if not (kind.preview and kind.about):
        return ""
    check_open(kind, recording)  # What bars publishing altogether is the more useful answer.
    edition = kind.about({}, recording)
    if not has_seen_changes(receipt, edition, recording):
        message = "Preview this version and read its changes before you publish it"
        raise WrongFields({"previewed": message})
    return edition
