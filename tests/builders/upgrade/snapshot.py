"""What users read through the API, for comparing a site before and after an upgrade."""

import io
import re
import zipfile
from collections.abc import Iterator, Mapping
from hashlib import sha256
from typing import Any

import pypdf
import requests

from services.commands.demo.pack import unzipped
from services.commands.demo.stories.client import Player

MOUNTS = ("", "/redaction", "/library", "/deliveries")
_OF_REWORDED_HEADINGS = {"Waits", "Hand", "in", "go", "went", "did"}
"""The whole record prints the forms' titles and questions, which are not the case's data."""
_OF_RENAMED_DEADLINES = {"Day", "Local", "National", "published", "Partners", "sign", "answers"}
"""The words that a whole record may have had only in a deadline's title or explanation."""
_RENAMED = {
    "Local review published": "Publication of the local review",
    "National review published": "Publication of the national review",
    "Partners sign": "Signing by the partners",
    "The Panel answers": "Answer from the Panel",
    "Hand in a draft": "Upload a draft",
    "Hand in the learning to publish alone": "Upload a learning summary",
    "Hand in the reasons for not publishing the report": (
        "Upload the reasons for not publishing the report"
    ),
    "Papers for meetings": "Documents for meetings",
}


def list_paths(base: str, ids: Mapping[str, list[str]]) -> Iterator[str]:
    """Every GET in the site's API descriptions that takes no id, or one of these."""
    for mount in MOUNTS:
        described = requests.get(f"{base}{mount}/api/v1/openapi.json", timeout=60).json()
        for path in (path for path, methods in described["paths"].items() if "get" in methods):
            match re.findall(r"{(\w+)}", path):
                case []:
                    yield mount + path
                case [name]:
                    yield from (mount + path.format(**{name: one}) for one in ids.get(name, ()))


def read_answer(player: Player, path: str) -> Any:
    """The JSON that this person gets, or a file's digest; None if they are refused."""
    answer = player.attempt("GET", path)
    if not answer.ok:
        return None
    if path.endswith("/whole-record.pdf"):  # says when it was made, so its words stand for it
        pages = pypdf.PdfReader(io.BytesIO(answer.content)).pages
        words = re.findall("[A-Za-z]+", " ".join(page.extract_text() for page in pages))
        return dict.fromkeys(word for word in words if word not in _OF_REWORDED_HEADINGS)
    if path.endswith("/bundle.pdf"):  # made at each download, with a page for each spreadsheet
        return _read_copies_pages(answer.content)
    if path.endswith("/bundle"):
        return sha256(_with_old_headers(answer.content)).hexdigest()
    if path.endswith("/pack/download"):  # holds the log's newest checkpoint, and its digest
        return {
            name: _read_pack_file(name, content)
            for name, content in unzipped(answer.content).items()
            if name not in {"log-checkpoint.txt", "manifest.json", "manifest.sig"}
        }
    is_json = answer.headers.get("Content-Type") == "application/json"
    return _read_json(path, answer.json()) if is_json else sha256(answer.content).hexdigest()


def _read_json(path: str, content: Any) -> Any:
    """Return an answer in the form in which two releases' answers can be compared."""
    if path.endswith("/table"):  # rows are ordered by how much work they need, which can change
        return {row["id"]: row for row in content}
    if re.search("/cases/[^/]+/chronology$", path):
        return _drop_withheld_entries(content)
    return content


def _drop_withheld_entries(chronology: dict[str, Any]) -> dict[str, Any]:
    """Return a chronology without the entries for passages that are withheld from its reader.

    Releases up to 0.6.0 listed those by their places, with none of their words. Today's does not.
    """
    listed = [entry for entry in chronology.get("listed", []) if entry[2] != "[Withheld]"]
    return chronology | {"listed": listed}


def _with_old_headers(archive: bytes) -> bytes:
    """Return a ZIP with the headers that Python 3.11.2 wrote, under which 0.6.0 was recorded.

    A ZIP is put together at each download. Later versions of Python rightly say in its headers
    that it uses ZIP64. Every other byte is compared as it is.
    """
    old = bytearray(archive)
    with zipfile.ZipFile(io.BytesIO(archive)) as opened:
        listed_at = opened.start_dir
        for file in opened.infolist():
            at = file.header_offset
            old[at + 4] = old[listed_at + 4] = old[listed_at + 6] = 20  # the version of the format
            old[at + 18 : at + 26] = bytes(8)  # two sizes, which follow the file's content
            listed_at += 46 + len(file.filename.encode()) + len(file.extra)
    return bytes(old)


def _read_pack_file(name: str, content: bytes) -> Any:
    """Return a file's digest. The pack's own PDF is joined at each download, with new tags' ids."""
    if not name.endswith("rapid-review.pdf"):
        return sha256(content).hexdigest()
    pages = pypdf.PdfReader(io.BytesIO(content)).pages
    return " ".join(sha256(page.get_contents().get_data()).hexdigest() for page in pages)


def _read_copies_pages(single_pdf: bytes) -> dict[str, Any]:
    """Return the bookmarks of a single PDF, and the text of each page after its contents."""
    reader = pypdf.PdfReader(io.BytesIO(single_pdf))
    parts = [entry for entry in reader.outline if not isinstance(entry, list)]
    starts = [reader.get_destination_page_number(part) for part in parts]
    first_copy = min((start for start in starts if start), default=len(reader.pages))
    texts = [page.extract_text() for page in reader.pages[first_copy:]]
    return {
        "bookmarks": [part.title for part in parts],
        "pages": [join_spaces(re.sub(r"Page \d+ of this PDF", "", text)) for text in texts],
    }


def join_spaces(text: str) -> str:
    """Return a page's text with single spaces. Releases of pypdf differ in how many they find."""
    return re.sub(" +", " ", text)


_ONLY_CHILD = re.compile(
    r"Under: (?:Child's name \| (?:\[Child A\]|Tilly Doyle)|\[Child A\] chronology)(?:; |$)"
)


def _differs_on_purpose(before: Any, after: Any, place: str) -> bool:
    """Return whether today's answer differs only in something that is not the case's data."""
    if place.endswith(".can_read_again"):
        return after is True  # a newer reader is offered for a scan
    if re.search(r"/board'\)\.documents\[\d+\]\.(marks|decided)$", place):
        return after > before  # The upgrade searches a document that a relative has again.
    if place.endswith(".repeats.checked"):
        return after is ...  # Nobody skips a page any more.
    if "/whole-record.pdf" in place:
        return place.rpartition(".")[2] in _OF_RENAMED_DEADLINES
    return isinstance(before, str) and _reword(before) == after


def _reword(answer: str) -> str:
    """Return today's words for what releases up to 0.7.0 called a deadline or a step."""
    answer = _RENAMED.get(answer, answer)
    return re.sub(
        r"^Day 0 is (.+); the last day is (.+) after it\.$",
        r"Counted from \1: the last day is \2 after that date.",
        answer,
    )


def _lost_only_the_childs_name(before: Any, after: Any, place: str) -> bool:
    """Return whether a chronology's notes only ceased to name the one child under review."""
    if not place.endswith(".notes") or not isinstance(before, str):
        return False
    return bool(after == _ONLY_CHILD.sub("", before).removesuffix("; "))


def _with_one_date(clock: dict[str, Any]) -> dict[str, Any]:
    """Return an agency's deadline without the earlier date that only the manager was shown."""
    if clock.get("code") != "C6" or "target_on" not in clock:
        return clock
    explanation = [line for line in clock["explanation"] if not line.startswith("Aim for ")]
    return clock | {"target_on": clock["due_on"], "explanation": explanation}


def find_losses(before: Any, after: Any, place: str = "") -> Iterator[str]:
    """Where ``after`` lacks or changes something. Further members and rows are no loss."""
    if isinstance(before, dict) and isinstance(after, dict):
        for name, value in _with_one_date(before).items():
            yield from find_losses(value, after.get(name, ...), f"{place}.{name}")
    elif isinstance(before, list) and isinstance(after, list) and len(before) == len(after):
        for index, (old, new) in enumerate(zip(before, after, strict=True)):
            yield from find_losses(old, new, f"{place}[{index}]")
    elif isinstance(before, list) and isinstance(after, list):
        rest = iter(after)
        for index, old in enumerate(before):
            if all(any(find_losses(old, new)) for new in rest):
                yield f"{place}[{index}] is gone: {old!r:.200}"
                return
    elif _differs_on_purpose(before, after, place):
        return
    elif before != after and not _lost_only_the_childs_name(before, after, place):
        yield f"{place} was {before!r:.200}, is {after!r:.200}"
