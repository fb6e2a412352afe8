"""An upload on its way in: parts arrive in order, are sealed as they come, and become a document.

    open ──finish──▶ received ──check──▶ accepted
      │                 │  ▲  └────────▶ refused
      │                 │  └─again── waiting (the scanner gave no clear answer: not clean)
      │                 └◀─password─▶ locked (refused if no password comes by its last day)
      └── cancel, or no part for a week ──▶ abandoned

Only ``received`` (or ``waiting``) turns into a document, and only once: the ids of the document
and of its sealed object are fixed when the upload starts, so that whatever is repeated after a
crash lands on the same ones.
"""

from dataclasses import dataclass
from datetime import date, datetime, timedelta
from enum import StrEnum

from shared.domain.errors import Conflict, Invalid
from shared.domain.file_types.refusals import REFUSALS

PART_SIZE = 8 << 20
MAX_SIZE = 4 << 30
"""The most bytes of any file; the antivirus engine may take fewer (``Desk.max_upload``)."""
MAX_NAME = 255
ABANDONED_AFTER = timedelta(days=7)

PASSWORD_PERIOD = timedelta(days=7)
"""From the day on which a password is asked for to the last day on which it is taken."""
PASSWORD_LATE = "password-late"  # noqa: S105 - a reason's code
LATE_HELP = (
    "The file's password was not entered in time, so the file is not kept. Send it again and "
    "enter its password."
)

REPEATED, LEFT_OUT = "file-repeated", "folder-left-out"
"""Why a sound file of a folder was not taken."""
LOCKED_WHOLE, LOCKED_INSIDE = "password-needed", "password-needed-inside"
"""Why an upload is locked: the file itself is protected, or a file inside it."""
LEFT_LOCKED = "protected-files-left"
"""Said of an upload, and then of its document, that goes on with locked files inside."""


class UploadState(StrEnum):
    """Where an upload stands."""

    OPEN = "open"
    RECEIVED = "received"
    WAITING = "waiting"
    LOCKED = "locked"
    ACCEPTED = "accepted"
    REFUSED = "refused"
    ABANDONED = "abandoned"

    @property
    def is_final(self) -> bool:
        """Whether nothing more will happen to it."""
        return self in {UploadState.ACCEPTED, UploadState.REFUSED, UploadState.ABANDONED}


class Channel(StrEnum):
    """How a person sent a file. Its request stays open until they say that this is everything.

    A program names no channel: its first accepted file answers the request.
    """

    PAGE = "page"
    EMAIL = "email"
    FOLDER = "folder"


@dataclass(frozen=True, slots=True)
class Upload:
    """One file on its way in. ``received`` is the offset the next byte belongs at.

    ``declared_size`` is None for a plain form, which does not say. ``reason`` is a refusal code.
    ``ending`` is that of the name if the checks know it, else empty; None for an upload begun
    before it was kept. ``finished_by`` said that every byte was sent. ``password_due`` is the last
    day of a locked one; None until the timer meets one that an earlier release locked.
    """

    id: str
    case: str
    request: str
    agency: str
    person: str
    idempotency_key: str
    declared_size: int | None
    sealed_name: bytes
    document: str
    object: str
    started_at: datetime
    touched_at: datetime
    received: int = 0
    replaces: str = ""
    expected_sha256: str = ""
    state: UploadState = UploadState.OPEN
    reason: str = ""
    finished_at: datetime | None = None
    finished_by: str = ""
    ending: str | None = None
    revision: int = 0
    channel: Channel | None = None
    password_due: date | None = None

    @property
    def is_brought_in(self) -> bool:
        """Whether a manager brings it in with a folder, so that no agency sends it."""
        return self.channel is Channel.FOLDER

    def find_last_day(self, today: date) -> date:
        """The last day on which its password is taken, counted from today if none is set yet."""
        return self.password_due or today + PASSWORD_PERIOD


class PartState(StrEnum):
    """A part is announced before it is sealed, so that nothing sealed is ever unaccounted for."""

    ANNOUNCED = "announced"
    STORED = "stored"
    UNLOCKED = "unlocked"
    """A protected file's unlocked copy; the part's id ends in a dot and the file's fingerprint."""


@dataclass(frozen=True, slots=True)
class UploadPart:
    """One sealed piece; ``id`` is its object in the vault, ``offset`` its place in the file."""

    id: str
    upload: str
    case: str
    offset: int
    size: int
    state: PartState = PartState.ANNOUNCED


def check_name(name: str) -> str:
    """The file name without folders; raises Invalid ``file-name``. It is sealed before it rests."""
    found = name.replace("\\", "/").rsplit("/", 1)[-1].strip()
    if not found or len(found) > MAX_NAME or not found.isprintable():
        raise Invalid("file-name", "The file needs a name of at most 255 characters.")
    return found


def check_size(size: int | None, most: int) -> None:
    """Raises Invalid ``file-empty``, or ``upload-too-large`` for more than ``most`` bytes."""
    if size is not None and size <= 0:
        raise Invalid("file-empty", REFUSALS["file-empty"])
    if size is not None and size > most:
        raise too_large(most)


def too_large(most: int) -> Invalid:
    """The refusal of a file of more than ``most`` bytes."""
    return Invalid(
        "upload-too-large", "The file is too large. Split it and upload the pieces.", limit=most
    )


def check_offset(upload: Upload, offset: int) -> None:
    """Raises Conflict ``upload-not-open``, or ``upload-offset`` with the offset to go on from."""
    if upload.state is not UploadState.OPEN:
        raise Conflict("upload-not-open", "This upload takes no more parts.", state=upload.state)
    if offset != upload.received:
        raise wrong_offset(upload.received)


def wrong_offset(right: int) -> Conflict:
    """The answer to a part for the wrong place; ``offset`` says where to go on."""
    return Conflict("upload-offset", "Go on from the offset given.", offset=right)


def check_complete(upload: Upload) -> None:
    """Raises Invalid ``file-empty`` or Conflict ``upload-incomplete`` with the offset reached."""
    if upload.declared_size is not None and upload.received != upload.declared_size:
        raise Conflict(
            "upload-incomplete",
            "Not every byte has arrived yet. Go on from the offset given.",
            offset=upload.received,
            size=upload.declared_size,
        )
    if upload.received == 0:
        raise Invalid("file-empty", REFUSALS["file-empty"])
