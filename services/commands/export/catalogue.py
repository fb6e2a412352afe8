"""Decides for each stored object of a case where it goes in an export, or why it does not.

An object of a kind that is not named here goes to ``other``.
"""

from collections.abc import Iterator
from dataclasses import dataclass

from services.commands.export.formats import clean_name
from services.commands.export.quarantine import QUARANTINED, Quarantine
from services.commands.export.rows import DESTROYED, WITHDRAWN, CaseRows
from services.commands.export.twins import Twins
from services.intake.domain.documents.accepted import Document, DocumentName
from services.intake.domain.documents.uploads import Upload, UploadState
from services.notification.domain.records import Pack
from services.redaction.domain.records import Edition, EditionState, Item
from services.redaction.domain.register.linked import LinkedRegister
from services.storage.domain.key_sets import set_of_key
from services.storage.domain.records import CaseKey, KeyState, ObjectState, StoredObject
from services.storage.sealing.objects import WORKING_KINDS
from shared.domain.document_names import title_of
from shared.domain.file_types.filetypes import READABLE

_OMITTED_KINDS = WORKING_KINDS | {"answer", "contact", "title"}
"""Contacts hold links that sign somebody in. Answers, addresses and titles are in the tables."""
_TYPES = dict.fromkeys(("certificate", "decision", "notice", "receipt", "register"), "json")
_ENDINGS = {one: one for one in (*READABLE, "json", "lgp")} | {
    "html": "html.txt",  # a browser would run it, and fetch what it links to
    "winmail": "dat",
}
_SOURCES = {"original": "originals", "part": "attachments"}


@dataclass(frozen=True, slots=True)
class Entry:
    """One object, its path in the export, and what the index says of it.

    ``reason`` is why it is quarantined; a file that only ``holds_quarantined`` ones is not.
    """

    stored: StoredObject
    path: str
    group: str
    title: str
    file_name: str = ""
    state: str = ""
    agency: str = ""
    reason: str = ""
    holds_quarantined: bool = False


class Catalogue:
    """What the services know of one case's objects. ``alone``: no other case is exported."""

    def __init__(self, rows: CaseRows, folder: str, *, alone: bool) -> None:
        self._rows, self._folder = rows, folder
        self._documents = {one.id: one for one in rows.find(Document)}
        self._uploads = {one.document: one for one in rows.find(Upload)}
        self._titles = {
            one.id: f"{one.reference} {title_of(one.purpose)}" for one in rows.find(DocumentName)
        }
        self._quarantine = Quarantine(rows)
        self._twins = Twins(rows)
        self._editions = {one.id: one for one in rows.find(Edition)}
        self._destroyed = {one.id for one in rows.find(CaseKey) if one.state is not KeyState.ACTIVE}
        self._hides_registers = alone and bool(list(rows.find(LinkedRegister)))
        self._types = {
            **{one.object: one.ending for one in self._uploads.values()},
            **{one.object: "zip" if one.by_mail else "lgp" for one in rows.find(Pack)},
            **{one.object: one.file_type for one in rows.find(Item)},
            **{one.object: one.file_type for one in self._documents.values()},
        }

    def list_entries(self) -> Iterator[Entry]:
        """The objects to write. What is held back is added to the omissions of the rows."""
        for upload in self._uploads.values():
            if upload.state is not UploadState.ACCEPTED:
                self._rows.omissions.add((f"Upload {upload.id}", f"not accepted ({upload.state})"))
        for stored in self._rows.find(StoredObject):
            if stored.state is ObjectState.DISCARDED or stored.kind in _OMITTED_KINDS:
                continue
            edition, _, attempt = stored.id.partition(".")
            if stored.kind == "edition" and edition in self._editions and not attempt.isdecimal():
                continue  # its lines for the merged chronology, a working copy
            document = stored.document.partition(".")[0]
            entry = self._describe_object(stored, document)
            if reason := self._find_obstacle(stored, document):
                self._rows.omissions.add((f"{entry.title} ({entry.group})", reason))
            else:
                yield entry

    def _find_obstacle(self, stored: StoredObject, document: str) -> str:
        if set_of_key(stored.case, stored.key_id) in self._destroyed:
            return DESTROYED
        if document in self._rows.withdrawn:
            return f"{WITHDRAWN} ({self._documents[document].withdraw_reason})"
        if stored.kind == "register" and self._hides_registers:
            return "holds people of linked cases; register.json has this review's own"
        return self._twins.find_reason(stored)

    def _describe_object(self, stored: StoredObject, document: str) -> Entry:
        title = f"{self._titles.get(document, stored.kind.capitalize())}, version {stored.version}"
        group, name = _SOURCES.get(stored.kind, "other"), ""
        known, upload = self._documents.get(document), self._uploads.get(document)
        state = str(known.state) if known else ""
        file_type = self._types.get(stored.id) or _TYPES.get(stored.kind, "")
        edition = self._editions.get(stored.id.partition(".")[0])
        if edition and stored.kind == "edition":
            in_force = edition.state is EditionState.PROVED and edition.object == stored.id
            group, file_type = "editions" if in_force else "withdrawn-editions", edition.file_type
        elif upload and upload.object == stored.id:
            opened = self._rows.open_record(upload)["name"]
            name = opened if isinstance(opened, str) else ""
        elif group == "other" and document in self._titles:
            title += f", {stored.kind}"
        stem = "-".join(
            filter(None, map(clean_name, (title, stored.audience, name.rsplit(".", 1)[0])))
        )
        file = f"{stem}-{stored.log_index}.{_ENDINGS.get(file_type, 'bin')}"
        reason = self._quarantine.find_reason(stored) if stored.kind in _SOURCES else ""
        holds = stored.kind in _SOURCES and not reason and self._quarantine.holds_any(stored)
        if reason:
            group, file = QUARANTINED, f"{clean_name(reason)}-{file}.{QUARANTINED}"
        path, agency = f"{self._folder}/{group}/{file}", known.agency if known else ""
        return Entry(stored, path, group, title, name, state, agency, reason, holds)
