"""Where a document of the partnership's own stands, in words for those who wrote it."""

from dataclasses import dataclass

from services.intake.domain.documents.accepted import WorkStage
from services.intake.domain.documents.uploads import UploadState
from services.intake.review.handlers.papers.own_documents import Sent, nobody_as
from services.intake.words import refusal_help
from shared.domain.access.policy import Role
from shared.ports.unit_of_work import UnitOfWork

_MISSING = {
    Role.REDACTION_OFFICER: "The case needs a redaction officer.",
    Role.REDACTION_APPROVER: "The case needs a second reader who did not write any of it.",
}


@dataclass(frozen=True, slots=True)
class Shown:
    """A tag, its colour and a sentence. ``missing`` says whom the case lacks for it to go on."""

    sent: Sent
    tag: str
    colour: str
    words: str
    missing: str = ""


def shown(sent: Sent, uow: UnitOfWork, reader: str = "the Panel") -> Shown:
    """Where it stands on its way to its reader."""
    if sent.document is None:
        return Shown(sent, *_on_its_way_in(sent))
    if not sent.stands:
        return Shown(sent, "Withdrawn", "grey", "Nobody can open it.")
    if sent.ready_at:
        return Shown(sent, "Approved", "green", f"It is redacted and approved for {reader}.")
    missing = " ".join(_MISSING[role] for role in nobody_as(sent, uow))
    return Shown(sent, *_in_redaction(sent, reader), missing)


def _on_its_way_in(sent: Sent) -> tuple[str, str, str]:
    upload = sent.upload
    if upload.state is UploadState.REFUSED:
        return "Not accepted", "red", refusal_help(upload.reason)
    if upload.state is UploadState.OPEN:
        return "Not received", "red", "The upload did not finish. Upload the file again."
    waits = refusal_help(upload.reason) if upload.reason else "This takes a moment."
    return "Being checked", "blue", waits


def _in_redaction(sent: Sent, reader: str) -> tuple[str, str, str]:
    if sent.stage is WorkStage.QUARANTINED:
        return "Held back", "red", "It could not be read. The redaction officer can see why."
    if sent.stopped:
        return (
            "Stopped",
            "red",
            "It did not pass the final check. The redaction officer can see why.",
        )
    if sent.stage in {WorkStage.WAITING, WorkStage.READING}:
        return "Being read", "blue", "Lockgate is looking for names and other details."
    steps = f"The redaction officer redacts it, then the second reader approves it for {reader}."
    return "In redaction", "blue", steps
