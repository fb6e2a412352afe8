"""A file that is made for whoever asks; that it was taken out is on the log, with its hash."""

from dataclasses import dataclass
from hashlib import sha256

from services.intake.handlers.desk import Desk
from shared.domain.ids import new_id
from shared.ports.vault import LogEntry


@dataclass(frozen=True, slots=True)
class Download:
    """``name`` is made of codes, references and dates, never of typed text."""

    name: str
    media_type: str
    content: bytes

    def answer(self) -> tuple[bytes, int, dict[str, str]]:
        """Body, status and headers."""
        saved_as = f'attachment; filename="{self.name}"'
        return self.content, 200, {"Content-Type": self.media_type, "Content-Disposition": saved_as}


def logged(made: Download, what: str, *, by: str, desk: Desk, case: str = "") -> Download:
    """The file, once the log holds who got it."""
    facts = {"actor": by, "what": what, "sha256": sha256(made.content).hexdigest()}
    desk.vault.log(LogEntry(new_id("log"), "export-made", case, facts))
    return made
