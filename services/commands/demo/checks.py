"""The promises of Lockgate, checked on what the story left behind."""

import json
import re
import subprocess
import sys
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from enum import StrEnum, auto
from functools import partial
from pathlib import Path
from typing import Any

import pypdfium2

from services.commands.demo.pack import arrivals
from services.commands.demo.stories import cast
from services.commands.demo.stories.files import CUSTODY, POLICE
from services.commands.demo.stories.passages import FOR_PROFESSIONALS, SECRETS, THEIRS
from services.commands.demo.stories.story import READERS, UPLOADS, Story
from services.redaction.proof.recognition.ocr import SPECIMEN
from services.redaction.proof.report import Report
from services.redaction.proof.verify import verify_files
from shared.adapters.mail.none import NO_MAIL
from shared.runtime.compose import database_url
from shared.settings import Settings
from shared.web.pages.layout import format_count

_PROJECT = Path(__file__).resolve().parents[3]
_SHARED = frozenset((".pdf", ".xlsx", ".csv"))
_FORBIDDEN = 403
_MISSING = 404
_MOST_PLACES = 10
_WORD = re.compile(rb"[^a-z0-9]+")


Account = Callable[[], tuple[int, bytes]]
"""Exit status and JSON of ``lockgate fsck`` where the installation is not on this machine."""


class Coverage(StrEnum):
    """How much of a check could be made in this run."""

    WHOLE = auto()
    PART = auto()
    NONE = auto()


@dataclass(frozen=True, slots=True)
class Verdict:
    """One promise: whether it was kept, what was found, and how it was ``checked``.

    ``kept`` decides the exit status. People are shown ``outcome``, which does not call a promise
    kept on the strength of a check that was skipped.
    """

    promise: str
    kept: bool
    finding: str
    checked: str = ""
    coverage: Coverage = Coverage.WHOLE

    @property
    def outcome(self) -> str:
        """Return "Kept", "Broken", "Partly checked" or "Not checked"."""
        if self.coverage is Coverage.NONE:
            return "Not checked"
        if not self.kept:
            return "Broken"
        return "Kept" if self.coverage is Coverage.WHOLE else "Partly checked"


def check_promises(
    story: Story,
    settings: Settings,
    out: Path,
    told: Callable[[str], None],
    account: Account | None = None,
) -> list[Verdict]:
    """Every promise that can be seen from outside, in order."""
    leaks = _nothing_leaks(out, told)
    told("Checking the other promises")
    return [
        leaks,
        _fathers_apart(out),
        _only_chosen(story),
        _nothing_at_rest(settings),
        _second_person(story),
        *_record(account or partial(_account, settings), story),
        _panel(settings, story),
        _unreadable(story),
    ]


def _nothing_leaks(out: Path, told: Callable[[str], None] = lambda _line: None) -> Verdict:
    """P1 in what the recipients hold: the verifier, with the register of the story."""
    found: list[str] = []
    looked = 0
    empty_folders = []
    read_pixels = False
    for key, audience in {**READERS, "panel": "PANEL", "public": "PUBLIC"}.items():
        files = sorted(path for path in (out / key).rglob("*") if path.suffix in _SHARED)
        if not files:
            if key != "public":  # only the whole story publishes
                empty_folders.append(key)
            continue
        looked += len(files)
        told(f"Searching {format_count(len(files), 'file')} in the folder {key} for names")
        named_files = [(path.name, path) for path in files]
        report = verify_files(cast.dump_register_with_names(), named_files, audience=audience)
        found += _list_places(report, files, out)
        read_pixels = read_pixels or "ocr" in report.checks

    finding = f"{format_count(looked, 'file')} searched. {_describe_leaks(found)}"
    gaps = [f"There was no file to search in the folder {key}." for key in empty_folders]
    if looked and not read_pixels:
        gaps.append("Only text was searched: text recognition read no picture.")
    coverage = Coverage.PART if gaps else Coverage.WHOLE
    return Verdict(
        "P1a Nothing that is shared names the child or the family",
        not found and looked > 0,
        " ".join([finding, *gaps]),
        "The verifier, which shares no code with the redaction, searched every PDF and "
        "spreadsheet that went out for the names, addresses and numbers on the case's register. "
        "A father may read his own details, and his own child's name.",
        coverage if looked else Coverage.NONE,
    )


def _list_places(report: Report, files: list[Path], out: Path) -> list[str]:
    """Return the file, the page and the kind of each finding, but never the words found."""
    places = []
    for found in report.findings:
        # A specimen's sheets are numbered, but they are no pages of the file.
        page = f" on page {found.page}" if found.page and found.place != SPECIMEN else ""
        places.append(f"{files[found.file].relative_to(out)}{page} ({found.reason})")
    return list(dict.fromkeys(places))


def _describe_leaks(places: list[str]) -> str:
    if not places:
        return "Nothing was found."
    others = len(places) - _MOST_PLACES
    more = f", and in {format_count(others, 'other place')}" if others > 0 else ""
    return (
        f"Something was found, or could not be read, in {', '.join(places[:_MOST_PLACES])}{more}."
    )


def _fathers_apart(out: Path) -> Verdict:
    """P1 between recipients: nothing about Father A in what Father B received."""
    hidden = cast.values_of("Father A")
    files = [path for path in (out / "family-two").rglob("*") if path.is_file()]
    register = json.dumps(
        {
            "case": "story",
            "entries": [
                {"label": "Father A", "kind": "person", "names": hidden[:2]},
            ],
        }
    )
    # ``_nothing_leaks`` has read these files' pixels for the same names, which takes minutes.
    report = verify_files(register, [(path.name, path) for path in files], ocr=False)
    places = _list_places(report, files, out)
    return Verdict(
        "P1b Father B is not told who Father A is",
        report.clean and bool(files),
        f"{format_count(len(files), 'file')} searched. {_describe_leaks(places)}",
        "The text of every file that Father B received was searched for Father A's names.",
        Coverage.WHOLE if files else Coverage.NONE,
    )


def _only_chosen(story: Story) -> Verdict:
    """P1 for relatives: a father's bundle has his passages, and not the other's or a secret."""
    every_phrase = {phrase for phrases in THEIRS.values() for phrase in phrases}
    every_phrase.update(SECRETS, FOR_PROFESSIONALS)
    found = []
    has_own = []
    for key, audience in READERS.items():
        if own := story.theirs.get(audience):
            pdfs = story.single_pdfs[key] | story.chronologies.get(key, {})
            text = " ".join(map(_read_pdf, pdfs.values()))
            found += [phrase for phrase in every_phrase - {*own} if phrase in text]
            has_own.append(all(phrase in text for phrase in own))
    return Verdict(
        "P1c Each father reads only what was chosen for him",
        all(has_own) and not found,
        f"{sum(has_own)} of {len(has_own)} fathers got the passages that were chosen for them. "
        f"They got {format_count(len(found), 'phrase')} that they should not have.",
        "Each father's copies were searched for phrases from his own passages, from the other "
        "father's, and from what neither may read: who rang the police and the school, what a "
        "child disclosed, police intelligence, the custody note and the paediatrician's opinion.",
    )


def _read_pdf(pdf: bytes) -> str:
    with pypdfium2.PdfDocument(pdf) as document:
        pages = [page.get_textpage().get_text_bounded() for page in document]
    return " ".join(" ".join(pages).split())


def needles_at_rest() -> list[bytes]:
    """What must not stand in clear in the data folder: register values and lines of documents."""
    texts = [*cast.needles(), *POLICE[3:8], *CUSTODY[2:5], *(name for _, name, _ in UPLOADS)]
    folded = {_fold(text.encode()) for text in texts}
    return sorted(value for value in folded if len(value) > 5)  # noqa: PLR2004 - words are no needles


def _fold(data: bytes) -> bytes:
    return _WORD.sub(b"", data.lower())


def scan(paths: Iterable[Path], needles: Iterable[bytes]) -> Iterator[tuple[Path, bytes]]:
    """Every needle found in a file, whatever stands between its letters."""
    wanted = list(needles)
    for path in paths:
        try:
            data = path.read_bytes()
        except FileNotFoundError:  # Lockgate runs meanwhile, and replaces the log's partial tiles
            continue
        content, utf16 = _fold(data), _fold(data.replace(b"\0", b""))
        for needle in wanted:
            if needle in content or needle in utf16:
                yield path, needle


def data_files(settings: Settings) -> list[Path]:
    """Every file of the installation except what the Panel's receiver opened for itself."""
    receiver = settings.under_data("panel-gateway")
    return [
        path
        for path in sorted(settings.data_dir.rglob("*"))
        if path.is_file() and receiver not in path.parents
    ]


def _nothing_at_rest(settings: Settings) -> Verdict:
    """P1 and P4 at rest: databases, queues, blobs, logs and mail, with a positive control."""
    needles, files = needles_at_rest(), data_files(settings)
    control = settings.under_data("control.tmp")
    control.write_bytes(b"..." + cast.needles()[0].upper().encode() + b"...")
    try:
        seen = any(scan([control], needles))
    finally:
        control.unlink()
    found = {path for path, _ in scan(files, needles)}
    finding = (
        f"{format_count(len(files), 'stored file')} searched for {len(needles)} names, numbers "
        f"and sentences. {format_count(len(found), 'file')} held any of them."
    )
    if not seen:
        finding += " The search missed the planted name, so it proves nothing."
    return Verdict(
        "P4 Nothing about the family is stored in readable form",
        seen and not found,
        finding,
        "Lockgate's databases, documents, logs and emails were searched for readable details of "
        "the family. A name was planted in a test file first, to show that the search works.",
        Coverage.WHOLE if seen or found else Coverage.NONE,
    )


def _second_person(story: Story) -> Verdict:
    refused = story.own_approval in {_FORBIDDEN, _MISSING}
    answer = "was refused" if refused else f"was NOT refused (HTTP status {story.own_approval})"
    return Verdict(
        "P2 Nothing is shared before a second person approves it",
        refused and story.early_items == 0,
        f"The officer's approval {answer}. "
        f"The recipients could see {format_count(story.early_items, 'file')}.",
        "The redaction officer tried to approve their own work. The reviewer and both fathers "
        "then asked for their files, before the second reader had approved any.",
    )


def _account(settings: Settings) -> tuple[int, bytes]:
    folders = {"mail": settings.under_data("mail"), "panel": settings.under_data("panel-gateway")}
    command = [
        sys.executable,
        "-m",
        "services.storage.fsck",
        "--database",
        database_url(settings),
        "--blobs",
        str(settings.under_data("blobs")),
        *(f"--{name}={folder}" for name, folder in folders.items() if folder.exists()),
        "--log-key",
        _log_key(settings),
        "--deep",
        "--running",
        "--json",
    ]
    answer = subprocess.run(  # noqa: S603 - our own module, no shell, nothing from outside
        command, cwd=_PROJECT, capture_output=True, check=False
    )
    return answer.returncode, answer.stdout


def _record(account: Account, story: Story) -> list[Verdict]:
    """P3 and P5: the account of every document and the log, by code that did not write them."""
    status, said = account()
    report = json.loads(said or b"{}")
    return [_nothing_lost(status, report, story), _log_holds(status, report.get("log"))]


def _nothing_lost(status: int, report: dict[str, Any], story: Story) -> Verdict:
    # The wrong child's file was accepted too, before it was pulled back.
    sent, accepted = len(UPLOADS) + 1, len(story.documents) + 1
    if not report:
        result = f"The program gave no report (exit status {status})."
    elif status == 0:
        result = "Nothing is missing, damaged or stored twice."
    else:
        result = "The program found a fault. Run lockgate fsck on the site to see which."
    return Verdict(
        "P3 No accepted file is lost or stored twice",
        status == 0 and accepted == sent,
        f"{accepted} of {sent} uploads were accepted, counting the one that was pulled back. "
        f"{result}",
        "A separate program, lockgate fsck, traced each upload through the databases to its "
        "stored file, and compared that file with its recorded fingerprint.",
        Coverage.WHOLE if report else Coverage.NONE,
    )


def _log_holds(status: int, log: dict[str, Any] | None) -> Verdict:
    promise = "P5 The log of who did what has not been altered"
    checked = "The same program worked out the log's fingerprints again, and checked its signature."
    if not log:
        finding = "The program gave no report on the log."
        return Verdict(promise, status == 0, finding, checked, Coverage.NONE)
    holds = bool(log.get("ok", status == 0))
    result = "They are as they were written." if holds else "The check did NOT pass."
    return Verdict(promise, holds, f"The log has {log['size']} entries. {result}", checked)


def _log_key(settings: Settings) -> str:
    from services.commands.integrity.audit import own_log_key  # noqa: PLC0415 - the command line's own key

    return own_log_key(settings)


def _panel(settings: Settings, story: Story) -> Verdict:
    promise = "P6 The Panel's pack leaves by itself and arrives once"
    checked = (
        "After the third partner signed, the script sent nothing. It waited, and then counted "
        "the copies of the pack that had left."
    )
    messages = format_count(story.mailed, "message")
    if story.mailed and not story.rehearsed:
        finding = f"The mail server took {messages}. The Panel's mailbox cannot be seen from here."
        return Verdict(promise, story.mailed == 1, finding, checked, Coverage.PART)
    if settings.mail_url == NO_MAIL:
        finding = f"Lockgate made {messages}. Mail is turned off, so nothing arrived."
        return Verdict(promise, story.mailed == 1, finding, checked, Coverage.PART)
    copies = len(arrivals(settings, story.case))
    if story.mailed:
        finding = f"{format_count(copies, 'message')} in the mail folder held the pack."
    else:
        finding = f"A stand-in for the Panel gave a receipt for {format_count(copies, 'pack')}."
    return Verdict(promise, copies == 1, finding, checked)


def _unreadable(story: Story) -> Verdict:
    reason = story.refusal_help or story.refused
    return Verdict(
        "P7 A file that cannot be read is refused, with a reason",
        bool(story.refused),
        f"It was refused: “{reason}”" if story.refused else "It was NOT refused.",
        "The police sent a PDF whose end had been cut off.",
    )
