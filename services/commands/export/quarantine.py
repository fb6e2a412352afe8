"""Which stored files Lockgate could not read, and how an export warns of them."""

from collections.abc import Iterable, Mapping
from textwrap import fill
from typing import Any

from services.commands.export.rows import CaseRows
from services.redaction.domain.records import Item, Review, ReviewState
from services.storage.domain.records import StoredObject
from shared.domain.file_types.refusals import REFUSALS

QUARANTINED = "quarantined"
"""The folder of such files, and the last ending of their names, which no program opens."""
WARNING = (
    "Do not open these files on an ordinary computer. Lockgate could not read them, so nobody "
    "has checked what is in them. They may be harmful, or about another child. If one is needed, "
    "ask your IT service to scan a copy and open it on an isolated computer, after taking "
    f".{QUARANTINED} off its name."
)


class Quarantine:
    """The files of one case that redaction held back, also in documents since replaced."""

    def __init__(self, rows: CaseRows) -> None:
        items = list(rows.find(Item))
        self._places = {one.object: f"{one.document}.{one.path}" for one in items}
        self._reasons = {
            **{it.id: it.reason for it in rows.find(Review) if it.state is ReviewState.QUARANTINED},
            **{f"{it.document}.{it.path}": it.reason for it in items if it.state == "quarantined"},
        }

    def find_reason(self, stored: StoredObject) -> str:
        """The code of why an original or attachment, or what holds it, is held back; else empty."""
        steps = self._locate_file(stored).split(".")
        places = (".".join(steps[:end]) for end in range(len(steps), 0, -1))
        return next((self._reasons[one] for one in places if one in self._reasons), "")

    def holds_any(self, stored: StoredObject) -> bool:
        """Whether a file inside this one is held back."""
        inside = f"{self._locate_file(stored)}."
        return any(one.startswith(inside) for one in self._reasons)

    def _locate_file(self, stored: StoredObject) -> str:
        """Its document's id and its path there; only an item knows that of an unlocked copy."""
        bound = f"{stored.document}.0" if stored.kind == "original" else stored.document
        return self._places.get(stored.id, bound)


def explain_reason(code: str) -> str:
    """Why a file was held back, without the advice that its sender got."""
    said = REFUSALS.get(code, "The file could not be read.")
    return f"{said.partition('. ')[0].removesuffix('.')} ({code})."


def write_warning(files: Iterable[Mapping[str, Any]]) -> bytes:
    """The text that lies beside the quarantined ones of a case's list of files."""
    listed = (
        f"{one['path'].rpartition('/')[2]}\n{fill(explain_reason(one['reason']))}" for one in files
    )
    return "\n\n".join(("QUARANTINED FILES", fill(WARNING), *listed)).encode() + b"\n"
