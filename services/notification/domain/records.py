"""What the notification service keeps: contacts, deliveries, packs, and facts from others."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date, datetime
from enum import StrEnum

from shared.domain.organisations.bodies import Body
from shared.ports.mail import ACCOUNT_FAULTS
from shared.ports.records import Record


class DeliveryKind(StrEnum):
    """How something goes out; assembling a pack is tried, parked and retried like a delivery."""

    EMAIL = "email"
    PACK_ASSEMBLY = "pack-assembly"
    PANEL_PACK = "panel-pack"
    NOTICE = "notice"


class DeliveryState(StrEnum):
    """WAITING for its next attempt, DELIVERED, or PARKED until a person looks at it.

    STOPPED: it is about a pack that is held back or went another way, and never goes out.
    """

    WAITING = "waiting"
    DELIVERED = "delivered"
    PARKED = "parked"
    STOPPED = "stopped"


class PackState(StrEnum):
    """A Panel pack's way: waiting for its annexes, assembled and sealed, receipted.

    HELD: it must not leave; the pack of a new decision goes instead. SENT: it went by e-mail or
    another way, and stays so when the Panel acknowledges it. REHEARSED: only the practice receiver
    took it and the site has gone live since, so it waits for the manager's word. KEPT: she took
    back a record that had stopped it, so it waits for her word too.
    """

    WAITING = "waiting"
    READY = "ready"
    RECEIVED = "received"
    HELD = "held"
    SENT = "sent"
    REHEARSED = "rehearsed"
    KEPT = "kept"


class Way(StrEnum):
    """How a pack was sent: attached to an e-mail, as a link in one, or by a person."""

    MAILBOX = "mailbox"
    LINK = "link"
    OTHER = "other"


@dataclass(frozen=True, slots=True)
class Contact:
    """Where a person can be reached: ``object`` is a sealed address in the vault."""

    id: str
    object: str
    version: int
    sealed_under: str = "directory"
    """Whose key seals it: the directory's, or for a guest their case's."""


@dataclass(frozen=True, slots=True)
class EmailChoice:
    """Whether a relative wants emails about a case; ``id`` is ``<case>/<person>``."""

    id: str
    wanted: bool
    number: int


@dataclass(frozen=True, slots=True)
class CaseFact:
    """A case as heard of: its id and neutral reference."""

    id: str
    reference: str


@dataclass(frozen=True, slots=True)
class DeferredWork:
    """Redaction work that came after a person's email of that ``day``.

    ``id`` is ``<case>/<person>``.
    """

    id: str
    case: str
    person: str
    day: date


UNLOGGED = "unlogged"
ALERT_AFTER = 3
"""Failed attempts, made within a minute, after which people hear that something has not left."""


@dataclass(frozen=True, slots=True)
class Delivery:
    """One thing to one recipient, exactly once. ``id`` is made from what caused it.

    ``subject`` is the id of what it is about (a request, a release, a pack); ``reason`` the code of
    the last failure, ``dates`` fill the template. A delivery that arrived and does not stand in the
    transparency log yet has the reason ``UNLOGGED``. ``smtp_status`` is the mail server's code for
    the last attempt, if it refused: ``550 5.7.54``.
    """

    id: str
    kind: DeliveryKind
    case: str
    subject: str
    template: str
    person: str
    state: DeliveryState
    attempts: int
    next_attempt_at: datetime
    reason: str
    created_at: datetime
    delivered_at: datetime | None = None
    dates: Mapping[str, str] = field(default_factory=dict)
    revision: int = 0
    smtp_status: str = ""

    @property
    def needs_a_person(self) -> bool:
        """Whether it is parked, waits for the mail account, or keeps failing to leave."""
        awaited = self.kind in {DeliveryKind.PANEL_PACK, DeliveryKind.NOTICE}
        # A pack can wait for a search before it is even put together.
        awaited = awaited or self.reason == "copy-unsearched" or self.reason.startswith("mail-")
        failing = self.reason in ACCOUNT_FAULTS or (awaited and self.attempts >= ALERT_AFTER)
        return self.state is DeliveryState.PARKED or (
            failing and self.state is DeliveryState.WAITING
        )


@dataclass(frozen=True, slots=True)
class Pack:
    """One Panel pack per completed decision. ``id`` is made from the decision and its version.

    ``reason`` is the code of why it is held back; it stays when the Panel had it before that.
    ``by_mail``: its object is a ZIP of ordinary files, not a package. ``way`` is a :class:`Way`
    once it is SENT. ``rehearsed``: what last took it only stood in for the Panel.
    """

    id: str
    case: str
    decision: str
    version: int
    content: str
    signatures: str
    content_hash: str
    sin_reference: str
    annexes: tuple[str, ...]
    state: PackState
    created_at: datetime
    object: str = ""
    sha256: str = ""
    size: int = 0
    receipt: str = ""
    received_at: datetime | None = None
    reason: str = ""
    revision: int = 0
    by_mail: bool = False
    way: str = ""
    sent_at: datetime | None = None
    rehearsed: bool = False
    sealed_reference: bytes | None = None
    """How ``sin_reference`` is stored."""

    @property
    def went_only_to_practice(self) -> bool:
        """Whether a stand-in took it, and nobody has asked since for it to go to the Panel."""
        taken = (PackState.SENT, PackState.RECEIVED, PackState.REHEARSED)
        return self.rehearsed and self.state in taken


@dataclass(frozen=True, slots=True)
class Draft:
    """The version of a decision that was last opened for signature. ``id`` is the case's."""

    id: str
    decision: str
    version: int
    content: str
    signatures: str
    content_hash: str
    sin_reference: str
    annexes: tuple[str, ...]
    created_at: datetime
    sequence: int
    sealed_reference: bytes | None = None


@dataclass(frozen=True, slots=True)
class PackLink:
    """The link to a pack and its present code. ``id`` is the pack's; its secret is ``sealed``."""

    id: str
    case: str
    digest: str
    sealed: bytes
    code_digest: str = ""
    code_expires_at: datetime | None = None
    attempts_left: int = 0
    revision: int = 0


@dataclass(frozen=True, slots=True)
class Obstacle:
    """What no pack may hold. ``id`` is that of a document, a signed text or sealed signatures.

    ``reason`` is the code for people; empty for a text that was cleared since. ``sequence`` is that
    of the event: of several answers on a text the last counts.
    """

    id: str
    case: str
    reason: str
    sequence: int


@dataclass(frozen=True, slots=True)
class PanelEdition:
    """A proved edition made for the Panel, as redaction announced it."""

    id: str
    case: str
    document: str
    version: int
    object: str
    certificate: str
    sha256: str
    file_type: str
    withdrawn: bool = False

    @property
    def audience(self) -> str:
        """Whom it was made for."""
        return "PANEL"


@dataclass(frozen=True, slots=True)
class PublicEdition(PanelEdition):
    """A proved edition made for the public, which a notice may carry."""

    @property
    def audience(self) -> str:
        """Whom it was made for."""
        return "PUBLIC"


KEPT_EDITIONS: dict[str, type[PanelEdition]] = {"PANEL": PanelEdition, "PUBLIC": PublicEdition}
"""By audience, the only editions that ever leave by e-mail."""


@dataclass(frozen=True, slots=True)
class Notice:
    """A notice to a national body; its delivery has the same id. ``object`` holds its words."""

    id: str
    case: str
    to: Body
    object: str
    editions: tuple[str, ...]
    sent: bool = False
    rehearsed: bool = False


@dataclass(frozen=True, slots=True)
class ProvedDocument:
    """A document all of whose Panel editions are proved. ``id`` is the document's id.

    ``sequence`` is that of the event: of several for one version the last counts.
    """

    id: str
    case: str
    version: int
    editions: tuple[str, ...]
    sequence: int = 0


RECORDS = (
    Record(Contact, "contact"),
    Record(EmailChoice, "email_choice"),
    Record(CaseFact, "case_fact"),
    Record(DeferredWork, "deferred_work"),
    Record(
        Delivery,
        "delivery",
        indexed=(("state", "next_attempt_at"), ("state", "reason", "id"), ("case",), ("subject",)),
    ),
    Record(Pack, "pack", indexed=(("state",), ("case",))),
    Record(Notice, "notice"),
    Record(PublicEdition, "public_edition"),
    Record(Draft, "pack_draft"),
    Record(PackLink, "pack_link", indexed=(("digest",),)),
    Record(Obstacle, "obstacle", indexed=(("case",),)),
    Record(PanelEdition, "panel_edition", indexed=(("case",), ("document",))),
    Record(ProvedDocument, "proved_document", indexed=(("case",),)),
)
