"""``lockgate redact``: the service's reading, detection, building and proof, for a folder.

Everything proposed is taken, and what a person would be asked to look at is covered. A file inside
another that cannot be read holds back only itself, and its row and the editions say so. The rest is
released whole or not at all: when any of it cannot be built or proved, nothing is written.

A run is one case: every file is read before any is built, so that a name found in one is found in
all. Files are worked on side by side. They take their labels and are written in the order given, so
the output does not depend on the number of jobs.
"""

import json
import os
import threading
from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack, closing
from copy import deepcopy
from dataclasses import asdict, dataclass, field, replace
from datetime import datetime
from functools import partial
from hashlib import sha256
from itertools import groupby
from pathlib import Path
from typing import Any, cast

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from services.redaction.commands.spool import Spool
from services.redaction.commands.stop_message import describe_stop, write_message
from services.redaction.detectors.registered.name_fit import Person
from services.redaction.detectors.scoring.language import language_warnings
from services.redaction.domain.detection.overlap import resolve
from services.redaction.domain.detection.sender_marks import find_sender_marks
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import EditionKind, PageSource, Reading
from services.redaction.domain.reading.recognised import (
    list_guesses,
    list_mostly_unread,
    overlaps,
)
from services.redaction.domain.recipients.policy import POLICY_VERSION
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import (
    BY_NUMBER,
    Category,
    Detect,
    Findings,
    Reason,
    Replacement,
    Span,
)
from services.redaction.editions.pages.drawing.pixels import cover_spot
from services.redaction.editions.pages.page_edition import Region
from services.redaction.editions.typeset.text_edition import remarks
from services.redaction.engine.copies import pipeline
from services.redaction.engine.copies.line_states import count_lines
from services.redaction.engine.copies.proved_pictures import ProvedPictures
from services.redaction.engine.copies.resolution import choose_dpi
from services.redaction.engine.copies.stops import locate_stops
from services.redaction.engine.detection.past_notes import detect_past_notes
from services.redaction.engine.detection.verifier_finds import find_missed
from services.redaction.engine.detection.verifier_matches import DETECT
from services.redaction.engine.names.birth_days import find_same_days, list_births
from services.redaction.engine.names.case_names import (
    _list_doubtful_numbers,
    drop_proposed,
    find_case_mentions,
    join_mentions,
    locate_names,
)
from services.redaction.engine.names.identifying import identify_names, list_named
from services.redaction.engine.proving.grounds import Grounds
from services.redaction.proof.certificate import Lines, Provenance, issue_certificate
from services.redaction.proof.report import Finding, Report
from services.redaction.readers.base.completeness import warnings_of
from services.redaction.readers.base.warnings import WARNINGS
from services.redaction.readers.host.client import (
    Progress,
    ReadResult,
    read_document,
    render_pages,
)
from shared.crypto.framing import Json
from shared.crypto.keys import new_signing_key, public_key_to_pem
from shared.crypto.receipts import sign_receipt
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.errors import Invalid, LockgateError
from shared.domain.file_types.filetypes import PICTURES
from shared.domain.file_types.refusals import REFUSALS
from shared.files.durable import write_whole
from shared.ports.sandbox import Sandbox
from shared.ports.source import BytesSource, Source
from shared.system.cores import map_in_order
from shared.unlocking.client import fingerprint_file, unlock_outermost

MAX_DEPTH = 4
MAX_PARTS = 200
RULES_ALONE = (
    "Names were sought by rules alone, without the model, so more may be missed. To see why, run: "
    "lockgate doctor"
)
_NOT_FOR_RELATIVES = (
    "This command makes no copy for a relative, because two people must choose what a relative "
    "reads. Add the file to a case on your Lockgate site, open it in the workbench and use Choose "
    "passages: docs/guides/redaction.md#choose-a-relatives-passages"
)
_NO_SALT = b""  # A run stores no key, so its keys need none.
_MOST_PLACES = 5
_READING_SHARE = 0.6  # of the time that a scan takes
_PRINTED = frozenset(("further-frames", "not-english", "notes-left-out", "regions-covered")) | {
    "blacked-out",
    "portal-notice",
    *(f"hidden-{what}" for what in ("text", "rows", "columns", "sheet", "slide")),
}
"""Warnings that are printed beside what the editions say of themselves; the report has all."""
_TABLES = ("csv", "tsv")
_ENDINGS = frozenset(
    "7z avi bin bmp csv dat doc docm docx emf eml exe gif heic htm html ics jpeg jpg m4a mov mp3 "
    "mp4 msg odp ods odt one p7m pdf png ppt pptx pub rar rtf svg tif tiff tsv txt vsd wav webp "
    "wmf xls xlsb xlsm xlsx xps zip 3gp aac amr flac mkv ogg opus webm wma wmv".split()
)
"""All that is repeated of a name inside a file: the rest may be a child's."""
_NONE_GIVEN = (
    "The file is protected by a password. Put the password in a text file, and name that file "
    "with --password-file."
)
_NONE_FITS = "No line of the password file opens this file. Check it with the sender."
_CHANGED = "The file changed after it was read. Run the command again."
_MOSTLY_UNREAD = (
    "Most of the writing on page {} cannot be read by machine. Send the file through a review, "
    "where two people read it, or ask for a better scan."
)
_ONE_ENGINE = (
    "It has a scanned page, and tesseract is not installed to check what was read there. Install "
    "tesseract-ocr. To let one engine check itself, set LOCKGATE_REQUIRE_TESSERACT=false."
)
_NO_WORDS = (
    "It is a picture without words that a machine can read, so a person must look at it. Send "
    "the file through a review."
)
_NOT_READ = (
    "No machine has read a page of it, because text recognition is off. Run the command with it, "
    "or send the file through a review, where a person looks at it."
)


@dataclass(frozen=True, slots=True)
class Run:
    """One run of the command: for whom, by which register, into which folder.

    Raises Invalid ``audience-relative``.
    """

    sandbox: Sandbox
    register: Register
    audience: Audience
    out: Path
    ocr: bool
    now: datetime
    find: Detect = DETECT
    dpi: int = pipeline.DPI
    labeller: Labeller = field(default_factory=Labeller)
    key: Ed25519PrivateKey = field(default_factory=new_signing_key, repr=False)
    passwords: tuple[str, ...] = field(default=(), repr=False)
    jobs: int = 1
    holds_scans: bool = False
    """Whether scans are held back, because no second engine could verify them."""

    def __post_init__(self) -> None:
        if self.audience.kind is AudienceKind.FAMILY:
            raise Invalid("audience-relative", _NOT_FOR_RELATIVES)


@dataclass(frozen=True, slots=True)
class _Job:
    """One file of a run. It takes its labels ``after`` the file before, and says so."""

    number: int
    path: Path
    after: threading.Event
    labelled: threading.Event
    on_progress: Progress
    is_alone: bool


@dataclass(frozen=True, slots=True)
class Part:
    """One file of a document, read: its path, its bytes, and what detectors found."""

    path: str
    source: Source
    reading: Reading
    spans: list[Span]
    sent: Source | None = None
    """The file as it was sent; ``source`` is its unlocked copy if it has a password."""
    listed: Sequence[Span] = ()
    names: frozenset[str] = frozenset()
    """Those that it gives the other files of the run."""
    by_model: bool = False


@dataclass(frozen=True, slots=True)
class HeldPart:
    """A file inside another that is held back: its number, the ending of its name, and why."""

    part: str
    ending: str
    reason: str
    message: str

    def __str__(self) -> str:
        """As the command prints it."""
        kind = f" (.{self.ending})" if self.ending else ""
        return f"Part {self.part}{kind} is held back: {self.message}"


class FileSource:
    """A file on disk as a Source. Unpickled it is opened anew, or raises Invalid if it changed."""

    def __init__(self, path: Path, was: tuple[int, ...] = ()) -> None:
        self._path, self._file = path, path.open("rb")
        now = os.fstat(self._file.fileno())
        self._size, self._state = now.st_size, (now.st_ino, now.st_size, now.st_mtime_ns)
        if was and was != self._state:
            self.close()
            raise Invalid("file-changed", _CHANGED)

    def __reduce__(self) -> tuple[Any, ...]:
        return _reopen_file, (self._path, self._state)

    @property
    def size(self) -> int:
        """Total number of bytes."""
        return self._size

    def read_at(self, offset: int, length: int) -> bytes:
        """The bytes of ``[offset, offset+length)`` cut at the end."""
        return os.pread(self._file.fileno(), length, offset)

    def chunks(self) -> Iterator[bytes]:
        """All bytes in order."""
        at = 0
        while piece := self.read_at(at, 1 << 20):
            yield piece
            at += len(piece)

    def close(self) -> None:
        """Give the file back."""
        self._file.close()


def _reopen_file(path: Path, was: tuple[int, ...]) -> FileSource:
    try:
        return FileSource(path, was)
    except OSError as error:
        raise Invalid("file-changed", _CHANGED) from error


@dataclass(frozen=True, slots=True)
class ReadFile:
    """A file of a run with all that is inside it, read. Whoever takes it closes ``source``."""

    source: FileSource
    parts: list[Part]
    held: list[HeldPart]


class RunNames:
    """The names and births that the files of a run give each other. Several threads may use it."""

    def __init__(self) -> None:
        self.rules_alone = False
        self._files: Counter[str] = Counter()
        self._people: set[Person] = set()
        self._births: set[int] = set()
        self._lock = threading.Lock()

    def add(self, parts: Sequence[Part]) -> None:
        """Note the names of these parts, and whether the rules worked alone on any."""
        with self._lock:
            for part in parts:
                self._files.update(part.names)
                self._people.update(one for one, _ in list_named(part.reading.text, part.spans))
                births = list_births(part.reading.text, part.spans, _NO_SALT)
                self._births.update(key for key, _ in births)
                self.rules_alone |= not part.by_model

    def spread_to(self, part: Part) -> Part:
        """The part with the names of all others taken out of it too, once all were added."""
        text = part.reading.text
        names = self._files.keys() - {one for one in part.names if self._files[one] == 1}
        mentions = drop_proposed(find_case_mentions(part.reading, names), part.spans)
        more = join_mentions(text, mentions, part.spans, names.__contains__)
        doubts = [span for span in part.listed if span.detector == BY_NUMBER]
        doubts += _list_doubtful_numbers(part.reading, names)
        more += _hide_numbers(doubts, [*part.spans, *more])
        more += find_same_days(text, part.spans, self._births, _NO_SALT)
        if not more:
            return part
        return replace(part, spans=resolve([*part.spans, *more], text, threshold=0.0))

    def identify_in(self, part: Part, run: Run) -> Part:
        """The part with each name labelled as the person of the run whom it means."""
        text, people = part.reading.text, sorted(self._people)
        found = identify_names(text, part.spans, run.register, people, run.labeller)
        return replace(part, spans=[found[one][0] if one in found else one for one in part.spans])


def _hide_numbers(doubts: Sequence[Span], spans: Sequence[Span]) -> list[Span]:
    """Return spans for figures that equal a hidden identifier, but may be a dose or a sum.

    Nobody is there to ask, so they are hidden under a label that is true either way.
    """
    # The year of a date is no collar number, and the policy decides who reads it.
    dates = Covered((span.start, span.end) for span in spans if span.category is Category.DATE)
    return [
        doubt._replace(category=Category.CASE_NUMBER, label="number", reason=Reason.DIRECT_ID)
        for doubt in drop_proposed(doubts, spans)
        if not dates.holds(doubt.start, doubt.end)
    ]


def read_file(
    run: Run, path: Path, names: RunNames, spool: Spool | None, on_progress: Progress | None = None
) -> Callable[[], ReadFile]:
    """Read a file and note its names; give the function that fetches it, from ``spool`` if any.

    Raises the file's refusal, or Invalid ``file-unreadable``.
    """
    try:
        source = FileSource(path)
    except OSError as error:
        raise Invalid("file-unreadable", "The file cannot be opened.") from error
    with ExitStack() as stack:
        stack.callback(source.close)
        held: list[HeldPart] = []
        read = ReadFile(source, list(parts_of(run, source, path.name, held, on_progress)), held)
        names.add(read.parts)
        if spool:
            return spool.put(read)
        stack.pop_all()
        return [read].pop


def redact(
    run: Run,
    files: Sequence[Path],
    told: Callable[[str], None],
    advance: Callable[[int, float], None] = lambda _number, _share: None,
    remark: Callable[[str], None] = lambda _line: None,
) -> list[dict[str, Any]]:
    """Redact each file and return the report's rows; outputs appear whole or not at all.

    ``told`` hears a line for each file, which quotes the source if the verifier stopped it.
    ``advance`` hears, from any thread, what share of the file with a number is done.
    ``remark`` hears what holds for the whole run.
    """
    run.out.mkdir(parents=True, exist_ok=True)
    ended, labelled = threading.Event(), [threading.Event() for _ in range(len(files) + 1)]
    labelled[0].set()

    def report_pages(number: int, done: int, total: int) -> None:
        if ended.is_set():
            raise InterruptedError  # after Ctrl-C nobody waits for the rest of a long scan
        advance(number, _READING_SHARE * done / max(total, 1))

    jobs = [
        _Job(
            number,
            path,
            labelled[number - 1],
            labelled[number],
            partial(report_pages, number),
            len(files) == 1,
        )
        for number, path in enumerate(files, start=1)
    ]
    rows, names, together = [], RunNames(), min(run.jobs, len(jobs))
    with ExitStack() as stack:
        spool = stack.enter_context(Spool(run.out)) if len(jobs) > together else None
        readings = map_in_order(partial(_read_job, run, names, spool), jobs, together)
        stack.enter_context(closing(readings))
        stack.callback(ended.set)
        read = list(zip(jobs, readings, strict=True))
        outcomes = map_in_order(lambda one: _do_job(run, names, *one), read, together)
        stack.enter_context(closing(outcomes))
        if names.rules_alone:
            remark(RULES_ALONE)
        for number, (row, said, outputs) in enumerate(outcomes, start=1):
            _release(run.out, outputs)
            advance(number, 1.0)
            why = f" ({row['reason']})" if row["reason"] else "." if said else ""
            told(f"{number} of {len(files)}: {row['status']}{why} {said}".rstrip())
            rows.append(row)
    if any(row["certificate"] for row in rows):
        write_whole(run.out / "certificates.pem", [public_key_to_pem(run.key.public_key())])
    # A line for each file: setting it out over more takes as long as reading a document.
    report = ",\n".join(json.dumps(row, ensure_ascii=False) for row in rows)
    write_whole(run.out / "report.json", [f"[{report}]\n".encode()])
    return rows


_Outcome = tuple[dict[str, Any], str, Sequence[tuple[str, bytes]]]
"""A file's row, the sentences that say what is held back or left out, and the files to write."""


_Read = Callable[[], ReadFile] | LockgateError


def _read_job(run: Run, names: RunNames, spool: Spool | None, job: _Job) -> _Read:
    try:
        return read_file(run, job.path, names, spool, job.on_progress)
    except LockgateError as refusal:
        return Invalid(refusal.code, refusal.message)  # without the frames that hold the file


def _do_job(run: Run, names: RunNames, job: _Job, read: _Read) -> _Outcome:
    try:
        return _one(run, names, job, read)
    finally:
        job.after.wait()
        job.labelled.set()


def _one(run: Run, names: RunNames, job: _Job, read: _Read) -> _Outcome:
    row: dict[str, Any] = {
        "source": str(job.path),
        "output": [],
        "status": "quarantined",
        "reason": "",
        "spans": [],
        "certificate": [],
        "held_back": [],
        "warnings": [],
        "listed": [],
        "found_by": "",
    }
    if isinstance(read, LockgateError):
        return {**row, "reason": read.code}, read.message, ()
    try:
        with ExitStack() as stack:
            file = read()
            stack.callback(file.source.close)
            parts, held = list(map(names.spread_to, file.parts)), file.held
            row["held_back"] = [asdict(one) for one in held]
            if not parts:
                return {**row, "reason": held[0].reason}, " ".join(map(str, held)), ()
            row["found_by"] = "rules and model" if all(p.by_model for p in parts) else "rules alone"
            witnesses = [stack.enter_context(pipeline.Witness()) for _ in parts]
            parts = [_add_missed(run, *one) for one in zip(parts, witnesses, strict=True)]
            job.after.wait()
            parts = [names.identify_in(one, run) for one in parts]
            row["warnings"] = [one for part in parts for one in _warnings(part)]
            row["spans"] = [_shown(part, span) for part in parts for span in part.spans]
            row["listed"] = [one for part in parts for one in _show_listed(part)]
            wishes = _plan_editions(run, job, parts, held)
            pictures = {
                at: stack.enter_context(ProvedPictures())
                for at, (part, wanted) in enumerate(zip(parts, wishes, strict=True))
                if pipeline.list_picture_parts(part.reading, wanted)
            }
            made, lines, written = _made(run, job, parts, wishes, witnesses, pictures)
            evidence = [pictures.get(at) or one for at, one in enumerate(witnesses)]
            report = pipeline.prove_all(
                made, run.register, run.audience, (), evidence, once=job.is_alone
            )
            if not report.clean:
                stopped = _explain_stop(report, parts, wishes, written)
                return {**row, "reason": "verifier-found"}, stopped, ()
            certificates = _certify(run, parts, made, evidence, lines, report)
    except LockgateError as refusal:
        return {**row, "reason": refusal.code}, refusal.message, ()
    said = [*map(str, held), *(remark for part in parts for remark in remarks(part.reading))]
    said += [one["message"] for one in row["warnings"] if one["code"] in _PRINTED]
    row |= {
        "status": "released",
        "output": [name for name, _ in made],
        "certificate": [name for name, _ in certificates],
    }
    return row, " ".join(dict.fromkeys(said)), (*made, *certificates)


def _warnings(part: Part) -> Iterator[dict[str, str]]:
    """What an officer would be told of a file, and what was covered for want of one."""
    codes = (*warnings_of(part.reading), *language_warnings(part.reading.text))
    # An officer is told to read the handwriting. Here it is covered instead.
    told = {code: WARNINGS[code] for code in codes if code != "handwriting"}
    if covered := _covered(part.reading):
        told["regions-covered"] = covered
    for code, message in told.items():
        yield {"part": part.path[1:], "code": code, "message": message}


def _covered(reading: Reading) -> str:
    pages = ", ".join(map(str, sorted({region.page for region in _list_covers(reading)})))
    return pages and f"Pictures, codes, unread lines or handwriting are covered (page {pages})."


def _release(out: Path, files: Sequence[tuple[str, bytes]]) -> None:
    """Write every file of one document; when one cannot be written, none stays."""
    written: list[Path] = []
    try:
        for name, content in files:
            write_whole(out / name, [content])
            written.append(out / name)
    except OSError:
        for path in written:
            path.unlink(missing_ok=True)
        raise


def parts_of(
    run: Run,
    source: Source,
    name: str = "",
    held: list[HeldPart] | None = None,
    on_progress: Progress | None = None,
) -> Iterator[Part]:
    """The file and everything inside it, read; what cannot be is added to ``held``.

    Raises the refusal of the file itself, and without ``held`` of any.
    """
    waiting: list[tuple[str, str, Source]] = [("", _ending(name), source)]
    taken = 0
    while waiting:
        path, ending, current = waiting.pop(0)
        taken += 1
        if taken + len(waiting) > MAX_PARTS or path.count("-") > MAX_DEPTH:
            raise Invalid("too-many-files", REFUSALS["too-many-files"])
        try:
            hint = "csv" if ending in _TABLES else ""
            unlocked, result = _read_unlocked(run, current, hint, on_progress)
            for index, (called, content) in enumerate(result.attachments, start=1):
                waiting.append((f"{path}-{index:02}", _ending(called), BytesSource(content)))
            if result.reading.text or result.reading.pages or not result.attachments:
                yield replace(_part(run, path, unlocked, result.reading), sent=current)
        except Invalid as refusal:
            if not path or held is None:
                raise
            held.append(HeldPart(path[1:], ending, refusal.code, refusal.message))


def _read_unlocked(
    run: Run, source: Source, hint: str, on_progress: Progress | None
) -> tuple[Source, ReadResult]:
    """Read a file, or its unlocked copy if it is protected; also returns which was read."""
    read = partial(
        read_document, run.sandbox, ocr=run.ocr, hint=hint, on_progress=on_progress, jobs=run.jobs
    )
    try:
        return source, read(source)
    except Invalid as refusal:
        if refusal.code != "file-encrypted":
            raise
        copies, own = unlock_outermost(run.sandbox, source, run.passwords), fingerprint_file(source)
        if own not in copies:  # no password would open it
            raise
    if (copy := copies[own]) is None:
        raise Invalid("file-encrypted", _NONE_FITS if run.passwords else _NONE_GIVEN)
    return copy, read(copy)


def _part(run: Run, path: str, source: Source, reading: Reading) -> Part:
    if path and any(page.source is PageSource.NONE for page in reading.pages):
        raise Invalid("page-not-read", _NO_WORDS if run.ocr else _NOT_READ)
    if unread := list_mostly_unread(reading):
        if path and not _has_sure_words(reading):  # a drawing's strokes pass for writing
            raise Invalid("page-not-read", _NO_WORDS, page=unread[0])
        raise Invalid("page-not-read", _MOSTLY_UNREAD.format(unread[0]), page=unread[0])
    found = Findings.of(detect_past_notes(run.find, reading, run.register))
    spans, names = list(found), frozenset(locate_names(reading, found))
    if marked := find_sender_marks(reading):
        spans = resolve([*spans, *marked], reading.text, threshold=0.0)
    return Part(path, source, reading, spans, None, found.listed, names, found.by_model)


def _has_sure_words(reading: Reading) -> bool:
    guesses = list_guesses(reading)
    words = (word for page in reading.pages for word in page.words)
    return any(not overlaps(guesses, word.start, word.end) for word in words)


def _add_missed(run: Run, part: Part, witness: pipeline.Witness) -> Part:
    """The part with what only the verifier reads on its scans and grounds; the witness has them."""
    reading, shown = part.reading, witness.shown
    unread = any(page.source is PageSource.NONE for page in reading.pages)  # it will be refused
    if reading.edition is EditionKind.TEXT or unread:
        return part
    if run.holds_scans and any(page.source is PageSource.OCR for page in reading.pages):
        raise Invalid("tesseract-missing", _ONE_ENGINE)
    dpi = choose_dpi(reading, run.dpi)
    witness.grounds = grounds = Grounds.draw(run.sandbox, part.source, reading, dpi)
    grounds.read(reading)
    if numbers := tuple(p.number for p in reading.pages if p.number not in grounds):
        shown.draw_and_read(reading, render_pages(run.sandbox, part.source, dpi, numbers))
    found = find_missed(
        reading, witness.list_readings(), part.spans, run.register, run.find, not_seen(reading)
    )
    reading = replace(reading, spots=(*reading.spots, *found.spots))
    return replace(part, reading=reading, spans=sorted([*part.spans, *found.spans]))


def _ending(untrusted_name: str) -> str:
    ending = untrusted_name.rpartition(".")[2].casefold()
    return ending if "." in untrusted_name and ending in _ENDINGS else ""


def _plan_editions(
    run: Run, job: _Job, parts: Sequence[Part], held: Sequence[HeldPart]
) -> list[pipeline.Wanted]:
    gone = [".".join(step.lstrip("0") for step in one.part.split("-")) for one in held]
    wishes = []
    for part in parts:
        title = f"Document {job.number}" + (f", part {part.path[1:]}" if part.path else "")
        unseen = _list_covers(part.reading)
        wishes.append(
            pipeline.Wanted(run.audience, run.register, part.spans, title, unseen, held_back=gone)
        )
    return wishes


def _made(
    run: Run,
    job: _Job,
    parts: Sequence[Part],
    wishes: Sequence[pipeline.Wanted],
    witnesses: Sequence[pipeline.Witness],
    pictures: Mapping[int, ProvedPictures],
) -> tuple[list[tuple[str, bytes]], list[Lines], list[list[Replacement]]]:
    """Each part's edition with its name, what became of its recognised lines, and its labels.

    A part that has ``pictures`` is built after them. All are proved together, or none is written.
    """
    labeller = deepcopy(run.labeller)  # builds from where the file before left off
    written = [
        pipeline.written(part.reading, wanted, run.labeller)
        for part, wanted in zip(parts, wishes, strict=True)
    ]
    job.labelled.set()
    built: dict[str, bytes] = {}

    def build(at: int) -> None:
        part = parts[at]
        render = partial(render_pages, run.sandbox, part.source, choose_dpi(part.reading, run.dpi))
        built[part.path] = pipeline.build(
            part.reading,
            wishes[at],
            labeller,
            render,
            witnesses[at],
            pictures=pictures.get(at),
            grounds=witnesses[at].grounds,
        )

    for at, part in enumerate(parts):
        if at in pictures:
            pipeline.written(part.reading, wishes[at], labeller)  # takes its labels in its turn
        else:
            build(at)
    for at, proved in pictures.items():
        for one in parts:
            holder, _, number = one.path.rpartition("-")
            if number and holder == parts[at].path and one.reading.file_type in PICTURES:
                proved.add(int(number), built[one.path])
        build(at)
    made, lines = [], []
    for part, wanted in zip(parts, wishes, strict=True):
        file_type = pipeline.edition_type(part.reading, wanted)
        made.append((f"document-{job.number:03}{part.path}.{file_type}", built[part.path]))
        lines.append(count_lines(part.reading, wanted, labeller))
    return made, lines, written


def not_seen(reading: Reading) -> list[Region]:
    """Boxes over what no machine can read on the pages that are shown: there is nobody to look."""
    shown = reading.spots if reading.edition is not EditionKind.TEXT else ()
    return list(map(cover_spot, shown))


def _list_covers(reading: Reading) -> list[Region]:
    """Return ``not_seen``, and a box over each line that has any handwriting.

    A machine misses names in handwriting, and takes some neatly written words for print.
    """
    covers, handwritten = not_seen(reading), Covered(reading.handwritten)
    for page in reading.pages:
        if not handwritten.touches(page.start, page.end):
            continue
        for _, line in groupby(page.words, lambda word: word.line):
            words = list(line)
            if not any(handwritten.touches(word.start, word.end) for word in words):
                continue
            left, top = min(word.x0 for word in words), min(word.y0 for word in words)
            right, bottom = max(word.x1 for word in words), max(word.y1 for word in words)
            box = Region(page.number, left, top, right, bottom, "Handwriting")
            if not any(other.page == page.number and box.is_inside(other) for other in covers):
                covers.append(box)
    return covers


def _explain_stop(
    report: Report,
    parts: Sequence[Part],
    wishes: Sequence[pipeline.Wanted],
    written: Sequence[Sequence[Replacement]],
) -> str:
    """Return the words for which the verifier stopped a file, with their places in its parts."""
    descriptions: list[str] = []
    for index in sorted({finding.file for finding in report.findings}):
        part, wanted = parts[index], wishes[index]
        findings = [finding for finding in report.findings if finding.file == index]
        stops = locate_stops(findings, part.reading, wanted, written[index])
        descriptions += [
            describe_stop(stop, part.reading, part.path[1:], wanted.register) for stop in stops
        ]
    return write_message(descriptions, report.findings)


def _certify(
    run: Run,
    parts: Sequence[Part],
    made: Sequence[tuple[str, bytes]],
    witnesses: Sequence[pipeline.Evidence],
    lines: Sequence[Lines],
    report: Report,
) -> list[tuple[str, bytes]]:
    """A signed certificate for each output of a clean report."""
    certificates = []
    uncounted = replace(report, checks=tuple(one for one in report.checks if one != "all-words"))
    for index, ((name, _), part) in enumerate(zip(made, parts, strict=True)):
        provenance = Provenance(
            source_sha256=_digest(part.sent or part.source),
            register_version=0,
            policy_version=POLICY_VERSION,
            decisions_sha256=sha256(repr(sorted(part.spans)).encode()).hexdigest(),
            approver_id="offline",
            created_at=run.now,
            lines=lines[index],
        )
        content = issue_certificate(
            provenance,
            report if witnesses[index].words else uncounted,
            lambda fields: sign_receipt(run.key, cast(dict[str, Json], fields)),
            file=index,
        )
        certificates.append((f"{name}.certificate.json", content))
    return certificates


def where_found(findings: Sequence[Finding], paths: Sequence[str], register: Register) -> str:
    """What stopped a file and what to do: labels and pages, never a value."""
    places = []
    for found in sorted(findings, key=lambda one: (one.file, not one.page, one.page)):
        known = 0 <= found.entry < len(register.entries)
        what = f"{found.kind} of {register.entries[found.entry].label}" if known else found.reason
        part = paths[found.file][1:]
        page = f" on page {found.page}" if found.page else ""
        places.append(what + page + (f" in part {part}" if part else ""))
    listed = "; ".join(list(dict.fromkeys(places))[:_MOST_PLACES])
    return (
        f"The verifier found something in the output: {listed}. It may be a value that is cut in "
        "two, misspelt or in a picture, or words that spell one by chance. Change it in a copy "
        "of the file, or send the file through a review."
    )


def _digest(source: Source) -> str:
    digest = sha256()
    for piece in source.chunks():
        digest.update(piece)
    return digest.hexdigest()


def _show_listed(part: Part) -> list[dict[str, Any]]:
    """The words that may be names and stay readable, as the report gives spans."""
    taken = Covered(one[:2] for one in part.spans)
    return [_shown(part, one) for one in part.listed if not taken.touches(one.start, one.end)]


def _shown(part: Part, span: Span) -> dict[str, Any]:
    """A span in the report: where and what, never the words."""
    return {
        "part": part.path.lstrip("-"),
        "start": span.start,
        "end": span.end,
        "category": str(span.category),
        "label": span.label,
        "reason": str(span.reason),
        "detector": span.detector,
        "confidence": span.confidence,
    }
