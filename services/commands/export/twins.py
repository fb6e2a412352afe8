"""Which stored objects an export leaves out because they have a wrong child's file in them."""

from services.commands.export.rows import CaseRows
from services.intake.domain.documents.accepted import Document, WithdrawReason
from services.intake.handlers.documents.twins import describe_closing
from services.redaction.domain.records import Edition, Item
from services.storage.domain.records import StoredObject
from shared.domain.wrong_child import FileAccess, WrongFile, judge_file

_REASONS = {
    FileAccess.CLOSED: "about the wrong child",
    FileAccess.HELD: "held: it may be about the wrong child",
}
_AROUND = "holds a file that is closed or held as the wrong child's; its other files are exported"
_FILES = frozenset({"original", "part"})


class Twins:
    """The twins in one case, judged by their own hashes, whatever redaction has heard so far."""

    def __init__(self, rows: CaseRows) -> None:
        self._reasons: dict[str, str] = {}  # by place, which is a document's id and a path in it
        self._reasons_by_hash: dict[tuple[str, str], str] = {}  # by document and hash
        self._editions: dict[str, str] = {}
        documents = {document.id: document for document in rows.find(Document)}
        # A site that has not run since its upgrade has only the documents to say so.
        wrong_files = [
            describe_closing(document)
            for document in documents.values()
            if document.withdraw_reason == WithdrawReason.WRONG_CHILD
        ]
        wrong_files += rows.find(WrongFile)
        if not wrong_files:
            return

        files = [stored for stored in rows.find(StoredObject) if stored.kind in _FILES]
        for stored in files:
            document = documents.get(_get_document(stored))
            access = judge_file(stored.sha256, document.agency if document else "", wrong_files)
            if access is not FileAccess.OPEN:
                self._reasons[_locate(stored)] = _REASONS[access]
        for stored in files:
            if reason := self._explain_file(_locate(stored)):
                self._reasons_by_hash[_get_document(stored), stored.sha256] = reason
        self._note_editions(rows)

    def _note_editions(self, rows: CaseRows) -> None:
        """Note the copies of twins, and the copies that show one as a picture."""
        places = {item.id: f"{item.document}.{item.path}" for item in rows.find(Item)}
        editions = list(rows.find(Edition))
        for edition in editions:
            if reason := self._explain_place(places[edition.item]):
                self._editions[edition.id] = reason
        for edition in editions:
            for picture in edition.pictures or ():
                if picture in self._editions:
                    self._editions.setdefault(edition.id, self._editions[picture])

    def find_reason(self, stored: StoredObject) -> str:
        """Return why an object is left out, or nothing if it has no twin in it."""
        if stored.kind not in _FILES:
            return self._editions.get(stored.id.partition(".")[0], "")
        document, place = _get_document(stored), _locate(stored)
        if f"{place}.".startswith(f"{document}.0."):
            return self._explain_file(place)
        # Intake's unlocked copy of a protected file has no path, but redaction's copy of it has.
        whole_document = self._reasons.get(f"{document}.0", "")
        return whole_document or self._reasons_by_hash.get((document, stored.sha256), "")

    def is_twin(self, item: Item) -> bool:
        """Return whether a file is a twin, or is inside one."""
        return bool(self._explain_place(f"{item.document}.{item.path}"))

    def _explain_file(self, place: str) -> str:
        # An email or ZIP stays open in Lockgate, but its bytes would give away the file inside.
        is_around = any(twin.startswith(f"{place}.") for twin in self._reasons)
        return self._explain_place(place) or (_AROUND if is_around else "")

    def _explain_place(self, place: str) -> str:
        for twin, reason in self._reasons.items():
            if f"{place}.".startswith(f"{twin}."):
                return reason
        return ""


def _get_document(stored: StoredObject) -> str:
    return stored.document.partition(".")[0]


def _locate(stored: StoredObject) -> str:
    return stored.document if "." in stored.document else f"{stored.document}.0"
