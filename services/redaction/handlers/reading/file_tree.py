"""Reads a document and every file inside it in the sandbox, and seals each with its reading.

A file's path says where it is: "0" is the document, "0.2" its second attachment, and "0.2.1" the
first file inside that. A file that cannot be read is quarantined with its reason.
"""

import hashlib
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Protocol

from services.redaction.detectors.scoring.language import language_warnings
from services.redaction.domain.reading.model import EditionKind, PageSource, Reading
from services.redaction.domain.reading.recognised import list_handwritten_pages
from services.redaction.domain.reading.serialising import to_bytes
from services.redaction.domain.records import Item, Review, Spot
from services.redaction.domain.spans import Findings
from services.redaction.handlers.documents.reviews import open_reading, reading_context
from services.redaction.handlers.reading.repeats.repeated_pages import can_lend
from services.redaction.handlers.reading.unlocked_copies import adopt_unlocked_copy
from services.redaction.metrics import measured
from services.redaction.readers.base.assemble import MAX_BLOCKS, MAX_TEXT
from services.redaction.readers.base.completeness import warnings_of
from services.redaction.readers.host.client import Attachment, OnAttachment, Progress, ReadResult
from shared.domain.errors import Invalid
from shared.ports.source import Source
from shared.ports.vault import Actor, ObjectContext, Vault
from shared.version import __version__

MAX_DEPTH = 4
MAX_ITEMS = 200
TABLE_ENDINGS = (".csv", ".tsv")
READER = Actor("redaction", "read")
READERS = 7
"""Raised when the readers hand out other files than before, or recognise pages otherwise.

It is part of the id of all that reading seals. An attempt uses what the one before it sealed, but
must not do so if that attempt was cut off by an upgrade to readers that read differently.
"""


class ReadFile(Protocol):
    """Reads one file in the sandbox."""

    def __call__(
        self,
        source: Source,
        *,
        on_progress: Progress | None = None,
        on_attachment: OnAttachment | None = None,
    ) -> ReadResult:
        """Return the reading. Raises Invalid with the reason why a file cannot be read."""
        ...


@dataclass(frozen=True, slots=True)
class ReadItem:
    """A file with its reading, which is None if the file is quarantined."""

    item: Item
    reading: Reading | None
    digest: str | None = None
    same_pages: frozenset[int] | None = None
    """Of a file that was read again: the pages that lie as they did, so that boxes still fit."""
    missed: Sequence[Spot] = ()
    """Where only the verifier read a value, and the reader has no words."""
    findings: Findings | None = None
    """What the detectors answered, once they have been asked."""
    pictures: Sequence[str | None] = ()
    """``Spot.picture`` for each of the reading's spots, or for none."""


@dataclass(frozen=True, slots=True)
class _SealedFile:
    """A file that is in the vault and is yet to be read."""

    object: str
    context: ObjectContext
    path: str
    is_table: bool
    """Whether it is named as a table, which nothing in its text need show."""


@dataclass(slots=True)
class _Allowance:
    """What the files of one document may hold together, which is as much as one file by itself.

    Their readings are all in memory until the document is stored.
    """

    text: int
    blocks: int

    def take(self, reading: Reading) -> bool:
        """Deduct a file's size and return True, or return False if it does not fit."""
        if len(reading.text) > self.text or len(reading.blocks) > self.blocks:
            return False
        self.text -= len(reading.text)
        self.blocks -= len(reading.blocks)
        return True


class TreeReader:
    """Reads one version of one document, once.

    ``recall`` gives the reading of a file in the case with the same digest, if that can be reused.
    ``ocr`` says whether the readers recognise text. ``read_paper`` is given if the document is one
    of the partnership's papers. It does not read the files inside, which may be records.
    """

    def __init__(
        self,
        review: Review,
        vault: Vault,
        *,
        read: ReadFile,
        read_table: ReadFile,
        report: Progress,
        recall: Callable[[str], Reading | None],
        ocr: bool,
        read_paper: ReadFile | None = None,
    ) -> None:
        self._review = review
        self._vault = vault
        self._read = read
        self._read_table = read_table
        self._read_paper = read_paper
        self._report = report
        self._recall = recall
        self._ocr = ocr
        sent_version = review.sent_version or review.version
        self._original = ObjectContext(review.case, review.id, sent_version, "original")
        self._allowance = _Allowance(MAX_TEXT, MAX_BLOCKS)
        self._reusable: dict[str, Reading] = {}  # this document's own, by digest

    def read_all(self) -> list[ReadItem]:
        """Return the document and then the files inside it, level by level.

        A file beyond the limits is listed as quarantined and is not opened, so none disappears.
        """
        is_table = self._review.file_type == "csv"
        waiting = deque([_SealedFile(self._review.object, self._original, "0", is_table)])
        files: list[ReadItem] = []
        while waiting:
            file = waiting.popleft()
            if len(files) >= MAX_ITEMS or file.path.count(".") > MAX_DEPTH:
                files.append(self._quarantine(file, "too-many-files"))
                continue
            read_file, attachments = self._read_file(file)
            files.append(read_file)
            waiting.extend(attachments)
        return files

    def _read_file(self, file: _SealedFile) -> tuple[ReadItem, list[_SealedFile]]:
        """Return one file as read or quarantined, and the files directly inside it."""
        source = self._vault.open(file.object, file.context, READER)
        digest = self._make_digest(file)
        attachments: list[_SealedFile] = []
        try:
            reading = self._reuse(file, digest) or self._run_reader(file, source, attachments)
        except Invalid as refusal:
            if refusal.code == "file-encrypted":
                unlocked = self._find_unlocked(file)
                if unlocked:
                    return self._read_file(unlocked)
            return self._quarantine(file, refusal.code), []

        if not self._allowance.take(reading):
            return self._quarantine(file, "file-too-large"), attachments
        if can_lend(reading):
            self._reusable[digest] = reading
        return self._seal_reading(file, reading, digest), attachments

    def _make_digest(self, file: _SealedFile) -> str:
        """Return a hash that is equal where one release reads the same bytes of one case alike."""
        sha256 = self._vault.describe(file.object).sha256
        how_read = f"{self._review.case} {sha256} {file.is_table} {__version__} {READERS}"
        if not self._ocr:
            how_read += " without OCR"
        return hashlib.sha256(how_read.encode()).hexdigest()

    def _choose_reader(self, file: _SealedFile) -> ReadFile:
        if file.is_table:
            return self._read_table
        if self._read_paper and file.path == "0":
            return self._read_paper
        return self._read

    def _reuse(self, file: _SealedFile, digest: str) -> Reading | None:
        if digest in self._reusable:
            return self._reusable[digest]
        if self._review.sent_version:
            # An officer asked to have it read again, so no stored reading will do.
            return None
        # A paper's PDF may be typeset again, and a record of the same bytes keeps its pages. So
        # neither takes the other's reading.
        if self._choose_reader(file) is self._read_paper:
            return None
        recalled = self._recall(digest)
        is_typeset_again = recalled is not None and recalled.edition is EditionKind.TEXT
        return None if is_typeset_again else recalled

    def _run_reader(
        self, file: _SealedFile, source: Source, attachments: list[_SealedFile]
    ) -> Reading:
        """Read a file in the sandbox. What is inside it is sealed and added to ``attachments``."""
        reader = self._choose_reader(file)
        on_attachment = partial(self._seal_attachment, file, attachments)
        with measured("read") as record_pages_read:
            reading = reader(source, on_progress=self._report, on_attachment=on_attachment).reading
            record_pages_read(reading)
        return reading

    def _seal_attachment(
        self,
        parent: _SealedFile,
        attachments: list[_SealedFile],
        attachment: Attachment,
        pieces: Iterator[bytes],
    ) -> None:
        review = self._review
        path = f"{parent.path}.{attachment.index + 1}"
        context = ObjectContext(review.case, f"{review.id}.{path}", review.version, "part")
        object_id = f"{self._name_item(path)}.part{READERS}"
        sealed = self._vault.seal(object_id, context, pieces, READER)
        is_table = attachment.untrusted_name.casefold().endswith(TABLE_ENDINGS)
        attachments.append(_SealedFile(sealed.object, context, path, is_table))

    def _find_unlocked(self, file: _SealedFile) -> _SealedFile | None:
        """Return the unlocked copy of a protected file, if somebody gave its password."""
        copy = adopt_unlocked_copy(self._original, file.object, file.context, self._vault, READER)
        if copy is None:
            return None
        object_id, context = copy
        return replace(file, object=object_id, context=context)

    def _seal_reading(self, file: _SealedFile, reading: Reading, digest: str) -> ReadItem:
        unread_pages = [page.number for page in reading.pages if page.source is PageSource.NONE]
        item = replace(
            self._make_item(file, "read" if reading.text or reading.pages else "container"),
            reading=f"{self._name_item(file.path)}.reading{READERS}",
            file_type=reading.file_type,
            edition=str(reading.edition),
            pages=len(reading.pages),
            warnings=(*warnings_of(reading), *language_warnings(reading.text)),
            unread_pages=tuple(unread_pages),
            handwritten_pages=list_handwritten_pages(reading),
        )
        self._vault.seal(item.reading, reading_context(item), [to_bytes(reading)], READER)
        # An earlier attempt may have died after sealing. Then its reading is the one that counts.
        return ReadItem(item, open_reading(item, self._vault, READER), digest)

    def _quarantine(self, file: _SealedFile, reason: str) -> ReadItem:
        return ReadItem(self._make_item(file, "quarantined", reason), reading=None)

    def _make_item(self, file: _SealedFile, state: str, reason: str = "") -> Item:
        """Return the record of a file, without anything that comes from its reading."""
        review = self._review
        return Item(
            id=self._name_item(file.path),
            document=review.id,
            case=review.case,
            version=review.version,
            path=file.path,
            object=file.object,
            kind=file.context.kind,
            reading="",
            file_type="",
            edition="",
            pages=0,
            warnings=(),
            unread_pages=(),
            state=state,
            reason=reason,
            sent_version=review.sent_version,
        )

    def _name_item(self, path: str) -> str:
        return f"{self._review.id}.v{self._review.version}.{path}"
