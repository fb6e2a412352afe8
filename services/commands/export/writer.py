"""Writes an agreed export case by case. Only one case's list of files is in memory at a time."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from sqlalchemy import Engine

from services.commands.backup.snapshot import together
from services.commands.export.catalogue import Catalogue, Entry
from services.commands.export.folder import MANIFEST, ClearFolder, Digests, File, format_manifest
from services.commands.export.formats import clean_name, encode_csv, encode_json, render_page
from services.commands.export.quarantine import QUARANTINED, WARNING, explain_reason, write_warning
from services.commands.export.records import Records
from services.commands.export.rows import DAMAGED, CaseRows, UnreadableError, detect_unreadable
from services.intake.domain.cases import Case
from services.intake.domain.publication import Publication
from services.intake.review.handlers.publication.public_reviews import online
from services.storage.domain.records import CaseEnd, CaseKey, KeyState, LogLeaf, LogState
from services.storage.handlers import export_agreements as agreements
from services.storage.sealing.objects import context_of
from services.storage.sealing.vault import StorageVault
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Actor
from shared.version import __version__

BATCH_BYTES = 64 << 20
"""Documents are written in batches of about this size; an interruption costs at most one."""


@dataclass(frozen=True, slots=True)
class Section:
    """What the index says of one case, or of the records that belong to none."""

    title: str
    folder: str
    files: int
    omissions: int
    damaged: int
    ended: CaseEnd | None
    held: bool
    destroyed: bool
    publication: Publication | None
    published: str
    quarantined: int = 0


@dataclass(frozen=True, slots=True)
class Writer:
    """One run of an export. ``report`` is told the progress, in references and counts only."""

    agreement: agreements.Agreement
    engines: Mapping[str, Engine]
    intake: UnitOfWorkFactory
    vault: StorageVault
    folder: ClearFolder
    report: Callable[[str], None]
    sections: list[Section] = field(default_factory=list)

    def write_export(self, cases: Sequence[Case], **about: Any) -> str:
        """Write and sign everything, with ``about`` on the index; gives the manifest's SHA-256."""
        digests = Digests()
        for number, case in enumerate(cases, 1):
            self.report(f"Case {number} of {len(cases)}: {case.reference}")
            self._log_case(case.id)
            folder = f"cases/{clean_name(case.reference)}"
            digests |= self._write_section(case.id, case.reference, folder)
        if not self.agreement.case:
            self.report("People, agencies and the whole log")
            digests |= self._write_section("", "People, agencies and other records", "installation")
            digests |= self._write_log()
        page = render_page(
            "index.html",
            agreement=self.agreement,
            sections=self.sections,
            at=self.vault.clock.now(),
            version=__version__,
            **about,
        )
        digests |= self.folder.write_files([File("index.html", page)])
        return self.folder.close(digests, self.vault.on_log.signer.key)

    @property
    def _actor(self) -> Actor:
        return Actor(self.agreement.proposed_by, "export")

    def _check_agreement(self) -> None:
        case, export, log = self.agreement.case, self.agreement.id, self.vault.on_log
        self.vault.turns.read(
            lambda uow: agreements.get_open_agreement(case, export, uow=uow, log=log)
        )

    def _log_case(self, case: str) -> None:
        log = self.vault.on_log
        self.vault.turns.write(
            lambda uow: agreements.log_included_case(self.agreement, case, uow=uow, log=log)
        )

    def _write_section(self, case: str, title: str, folder: str) -> Digests:
        """Write one case's folder; gives the digest of its own manifest."""
        with together(self.engines) as snapshot:
            at, rows = self.vault.clock.now(), CaseRows(case, snapshot, self.vault)
            records = Records(rows, folder)
            digests = self.folder.write_files(records.list_files(self.vault, self._actor))
            entries = list(Catalogue(rows, folder, alone=bool(self.agreement.case)).list_entries())
            forms, ends = list(records.list_forms()), list(rows.find(CaseEnd))
            keys = [one for one in rows.find(CaseKey) if one.id == case]
            publications = list(rows.find(Publication))
        entries += self._list_published(case, entries)
        entries = self._write_documents(entries, rows.omissions)
        digests |= {one.path: one.stored.sha256 for one in entries}
        section = Section(
            title=title,
            folder=folder,
            files=len(entries),
            omissions=len(rows.omissions),
            damaged=sum(reason == DAMAGED for _, reason in rows.omissions),
            ended=ends[0] if ends else None,
            held=any(one.held for one in keys),
            destroyed=any(one.state is not KeyState.ACTIVE for one in keys),
            publication=publications[0] if publications else None,
            published=next((one.path for one in entries if one.group == "published"), ""),
            quarantined=sum(one.group == QUARANTINED for one in entries),
        )
        self.sections.append(section)
        listed = [_describe_file(one, records.names) for one in entries]
        page = render_page(
            "case.html",
            section=section,
            at=at,
            files=listed,
            forms=forms,
            records=records,
            omissions=sorted(rows.omissions),
            has_register=f"{folder}/register.json" in digests,
            warning=WARNING,
            explain_reason=explain_reason,
        )
        indexes = {
            "index.html": page,
            "files.json": encode_json(listed),
            "files.csv": encode_csv(listed),
        }
        if apart := [one for one in listed if one["group"] == QUARANTINED]:
            indexes[f"{QUARANTINED}/README.txt"] = iter([write_warning(apart)])
        digests |= self.folder.write_files(
            File(f"{folder}/{name}", pieces) for name, pieces in indexes.items()
        )
        return self.folder.write_files([File(f"{folder}/{MANIFEST}", [format_manifest(digests)])])

    def _list_published(self, case: str, entries: Sequence[Entry]) -> list[Entry]:
        """A second copy of what the public can read now, apart from everything confidential."""
        with self.intake() as uow:
            public = {one.edition.file.object: one.publication for one in online(uow, id=case)}
        return [
            replace(
                one,
                group="published",
                path=f"published/{clean_name(review.number)}.{one.path.partition('.')[2]}",
            )
            for one in entries
            if one.group == "editions" and (review := public.get(one.stored.id))
        ]

    def _write_documents(
        self, entries: Sequence[Entry], omissions: set[tuple[str, str]]
    ) -> list[Entry]:
        """Gives those that were written, by path; the others are added to ``omissions``."""
        written, done = list[Entry](), 0
        for batch in _split_batches(entries):
            self._check_agreement()
            done += len(batch)
            while batch:
                files = [
                    File(path, self._read_object(one), one.stored.sha256)
                    for path, one in batch.items()
                ]
                try:
                    self.folder.write_documents(files)
                    break
                except UnreadableError as error:
                    lost = batch.pop(error.what)
                    omissions.add((f"{lost.title} ({lost.group}, {lost.stored.id})", error.reason))
            written += batch.values()
            size = sum(one.stored.size for one in written)
            self.report(f"  {done} of {len(entries)} files, {size / 1e6:.1f} MB")
        return sorted(written, key=lambda one: one.path)

    def _read_object(self, entry: Entry) -> Iterator[bytes]:
        stored = entry.stored
        with detect_unreadable(entry.path):
            yield from self.vault.open(stored.id, context_of(stored), self._actor).chunks()

    def _write_log(self) -> Digests:
        """Every entry as it was hashed, with the checkpoint that signs exactly these."""
        with together(self.engines) as snapshot:
            rows = CaseRows("", snapshot, self.vault)
            (state,) = rows.find_anywhere(LogState)
            files = {
                "entries.jsonl": (one.body + b"\n" for one in rows.find_anywhere(LogLeaf)),
                "checkpoint": [state.checkpoint.encode()],
                "key": [f"{self.vault.on_log.signer.verifier.to_text()}\n".encode()],
            }
            return self.folder.write_files(File(f"log/{name}", one) for name, one in files.items())


def _split_batches(entries: Sequence[Entry]) -> Iterator[dict[str, Entry]]:
    """Oldest first, so that what arrives before an export is resumed changes only the last."""
    batch, size = dict[str, Entry](), 0
    for entry in sorted(entries, key=lambda one: one.stored.log_index):
        batch[entry.path] = entry
        size += entry.stored.size
        if size >= BATCH_BYTES:
            yield batch
            batch, size = {}, 0
    if batch:
        yield batch


def _describe_file(entry: Entry, names: Mapping[str, str]) -> dict[str, Any]:
    stored = entry.stored
    return {
        "path": entry.path,
        "group": entry.group,
        "title": entry.title,
        "file_name": entry.file_name,
        "agency": names.get(entry.agency, ""),
        "audience": stored.audience,
        "state": entry.state,
        "stored_at": stored.created_at.isoformat(),
        "size": stored.size,
        "sha256": stored.sha256,
        "object": stored.id,
        "document": stored.document,
        "reason": entry.reason,
        "holds_quarantined": entry.holds_quarantined,
    }
