"""Notification as it is composed for a mailbox, and a reader of what arrives there."""

import email
import email.policy
import io
import ssl
from dataclasses import replace
from email.message import EmailMessage
from functools import cache
from hashlib import sha256
from pathlib import Path

import pypdf
import pypdfium2
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from services.notification.bootstrap import Panel, build
from services.redaction.domain.reading.model import Block, BlockKind, Reading
from services.redaction.editions.typeset.text_edition import build_text_edition
from shared.adapters.mail.smtp import SmtpMail, smtp_place
from shared.contracts.envelope import canonical
from shared.ports.panel import Mailbox
from shared.ports.vault import Actor, ObjectContext
from shared.web.settings import WebSettings
from tests.builders.notification.room import CASE, DECISION, Room
from tests.builders.notification.site import HERE, Letters, Site
from tests.builders.redaction.room import SIGN_PDF
from tests.platform_kit import START, fake_verify
from tests.simulators.smtp import Relay

ADDRESS = "reviews@panel.example"
MAILBOX = Mailbox(ADDRESS, 20 * 10**6)
SEATS = [
    {"seat": "la", "body": "Local authority", "name": "Ann Okoye", "post": "Director"},
    {"seat": "icb", "body": "Integrated care board", "name": "Bo Lund", "post": "Chief Nurse"},
    {"seat": "police", "body": "Police", "name": "Cy Marsh", "post": "Superintendent"},
    {"seat": "police-2", "body": "Northern Constabulary", "name": "Di Ward", "post": "Inspector"},
]
COVER = {
    "case_reference": "CSPR-2026-0001",
    "partnership": "Wharfe Safeguarding Children Partnership",
    "area": "Wharfe",
    "dates": [["Notification sent", "2026-02-09"]],
    "gaps": {"on": "2026-02-20", "agencies": [], "empty_sections": [], "open_actions": 0},
    "seats": SEATS,
    "annexes": {"doc-r": "R-01 Rapid review", "doc-h": "H-03 Health return"},
}
PDF = "CSPR-2026-0001-rapid-review.pdf"
FILES = [PDF, "H-03-health-return.pdf", "manifest.json", "manifest.sig"]


def smtp(server: Relay, clock, trusted: Path | None, scheme: str = "smtp+starttls") -> SmtpMail:
    """The real adapter, trusting this certificate or only the machine's."""
    place = smtp_place(f"{scheme}://127.0.0.1:{server.port}")
    context = ssl.create_default_context(cafile=trusted)
    return SmtpMail(place, "lockgate@partnership.example", clock, context=context)


@cache
def edition_of(heading: str, text: str) -> bytes:
    """A real edition, tagged and signed."""
    whole, cut = f"{heading}\n{text}", len(heading)
    blocks = (Block(BlockKind.HEADING, 0, cut, 1), Block(BlockKind.PARAGRAPH, cut + 1, len(whole)))
    made = build_text_edition(Reading("txt", whole, blocks), (), title="Document")
    return SIGN_PDF(made, START)


class MailSite(Site):
    """Pages, consumers and timers of a notification service that has a mailbox."""

    def __init__(
        self, room: Room, mail, mailbox=MAILBOX, *, rehearsal: bool = False,
        practice_receipts=frozenset(), **more,
    ) -> None:  # fmt: skip
        panel = Panel(None, None, None, mailbox, "Child Protection Authority", practice_receipts)
        self.room, self.key = room, Ed25519PrivateKey.generate()
        web = WebSettings(secret_key=b"k" * 32, rate_limit="")
        self.service = build(
            units=room.units, vault=room.vault, bus=Letters(), clock=room.clock, mail=mail,
            site=HERE, panel=panel,
            signing_key=self.key, web=replace(web, rehearsal=rehearsal), verify=fake_verify,
            **more,
        )  # fmt: skip
        self.app = self.service.web

    def turn(self, times: int = 3, seconds: float = 1.0) -> None:
        """Run the timers, with time passing before each run."""
        for _ in range(times):
            self.room.clock.forward(seconds)
            for tick in self.service.ticks:
                tick.run()

    def people(self) -> MailSite:
        """A manager and a partner on the case."""
        for person in ("per-manager", "per-partner", "per-other"):
            self.room.hear("person.access-changed", person=person, revision=1, active=True)
        self.room.member("per-manager")
        self.room.member("per-partner", "delegated-safeguarding-partner")
        return self

    def approve(self, document: str) -> None:
        """The review or the health return is proved for the Panel."""
        words = {"doc-r": ("What happened", "[Child A] was hurt."), "doc-h": ("Visits", "Day 0")}
        proof = self.room.edition(f"ed-{document}", document, edition_of(*words[document]))
        self.room.hear("edition.proved", **proof)
        self.room.hear(
            "document.proved", document=document, version=1, audience="PANEL",
            editions=[proof["edition"]],
        )  # fmt: skip

    def announce(self, event: str = "decision.completed", *, sent_at="", **changes: object) -> None:
        """A decision whose rapid review is a document: drafted, or signed by four with a dissent."""
        room, actor = self.room, Actor("intake", "sign")
        content = canonical({**DECISION, "rapid_review": "", "review_document": "doc-r", **changes})
        signatures = [
            {**seat, "id": f"sig-{seat['seat']}", "signed_at": "2026-03-02T14:05:00+00:00",
             "dissents": seat is SEATS[3], "reason": "It is too soon." if seat is SEATS[3] else ""}
            for seat in (SEATS if event == "decision.completed" else ())
        ]  # fmt: skip
        room.vault.seal("dec-1.1", ObjectContext(CASE, "dec-1", 1, "decision"), [content], actor)
        signed = canonical({"cover": COVER, "signatures": signatures})
        room.vault.seal(event, ObjectContext(CASE, "dec-1", 1, "receipt"), [signed], actor)
        room.hear(
            f"{event}-after-sending" if sent_at else event,
            decision="dec-1", version=1, object="dec-1.1", signatures=event,
            content_hash=sha256(content).hexdigest(), sin_reference="SIN-2026-1",
            annexes=["doc-r", "doc-h"], **({"sent_at": sent_at} if sent_at else {}),
        )  # fmt: skip

    def sign(self, **changes: object) -> None:
        """Everything is approved and signed, and the timers have run."""
        self.approve("doc-r")
        self.approve("doc-h")
        self.announce(**changes)
        self.turn()


def parsed(data: bytes) -> EmailMessage:
    """A message as a mail program reads it."""
    return email.message_from_bytes(data, policy=email.policy.default)


def to_panel(received: list[bytes]) -> list[EmailMessage]:
    """Those to the Panel's mailbox."""
    return [one for one in map(parsed, received) if one["To"] == ADDRESS]


def attachments(message: EmailMessage) -> dict[str, bytes]:
    """Its files by name."""
    return {one.get_filename(): one.get_payload(decode=True) for one in message.iter_attachments()}


def pages(pdf: bytes) -> list[str]:
    """The text of each page, which two readers can both give, and one can draw."""
    document = pypdfium2.PdfDocument(pdf)
    texts = [" ".join(page.get_textpage().get_text_range().split()) for page in document]
    document[0].render(scale=0.2)
    others = [page.extract_text() for page in pypdf.PdfReader(io.BytesIO(pdf), strict=True).pages]
    assert [bool(one.strip()) for one in others] == [bool(one) for one in texts]
    return texts
