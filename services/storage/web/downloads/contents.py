"""The contents and key of a download, as a PDF. It says only what its recipient's pages say."""

import re
from collections.abc import Mapping, Sequence

from services.storage.domain.records import ReleaseItem
from services.storage.handlers.reader.label_key import Label
from services.storage.handlers.reader.reading import ReleaseView
from shared.pdf.typesetting import section, typeset

_UNCERTAIN_NAMES = (
    "A label with a question mark, or [not sure who], stands for a name that several people have."
)
_BROADER_DATES = "Dates and ages may be made broader, or counted from the incident, which is Day 0."
ABOUT_LABELS = (
    "A label with a number or letter means the same person or place in every document.",
    _UNCERTAIN_NAMES,
    "Other labels give a role, or say what kind of detail was taken out.",
    _BROADER_DATES,
)
_NEEDED_FOR = {
    _UNCERTAIN_NAMES: re.compile(r"\?\]|\[not\s+sure\s+who\]"),
    _BROADER_DATES: re.compile(r"\[(?:Day\s+0|Year\s+\d|date\b|age\b)"),
}
"""The sentences that many readers do not need, each with the labels that it explains."""
_SPREADSHEETS = frozenset({"xlsx", "csv"})


def choose_explanations(texts: Sequence[str]) -> list[str]:
    """Return ``ABOUT_LABELS`` without the sentences about labels that these texts do not have."""
    needed = []
    for sentence in ABOUT_LABELS:
        pattern = _NEEDED_FOR.get(sentence)
        if pattern is None or any(pattern.search(text) for text in texts):
            needed.append(sentence)
    return needed


def write_separate_file_page(view: ReleaseView, item: ReleaseItem) -> bytes:
    """Return the page that the single PDF has in the place of a file that is not a PDF."""
    kind = "a spreadsheet" if item.file_type in _SPREADSHEETS else "another kind of file"
    download = "package" if view.release.recipient_key else "ZIP file"
    paragraphs = [
        f"This document is {kind}, so it is a separate file and is not in this PDF.",
        "To read it, go to your list of documents in Lockgate, where you downloaded this PDF.",
        f"It is also in the {download} of all your documents, as {item.name}.",
    ]
    return typeset(view.called(item), "Separate file", [section("", paragraphs)])


def describe_separate_files(count: int) -> list[str]:
    """Return what the single PDF's contents say first about the files that it cannot hold."""
    if not count:
        return []
    documents = "1 document is" if count == 1 else f"{count} documents are"
    return [f"{documents} not in this PDF. Look for “separate file” in the list."]


def write_contents(
    view: ReleaseView,
    labels: Sequence[Label],
    unread: Sequence[ReleaseItem],
    places: Mapping[str, str],
    notes: Sequence[str] = (),
    *,
    explanations: Sequence[str] = ABOUT_LABELS,
) -> bytes:
    """``places`` say, by item, where in the download it is. The key misses ``unread`` files."""
    files = [(view.called(one), view.agency_of(one), places[one.id]) for one in view.in_order]
    key = [("Label", "Role", "First found in")]
    key += [(one.text, one.role, view.called(one.item)) for one in labels]
    has_roles = any(one.role for one in labels)
    missed = ", ".join(map(view.called, unread))
    sections = [
        section("", notes, table=[("Document", "From", "Where it is"), *files]),
        section("Key to the labels", explanations),
        section(
            "",
            [f"These could not be looked through to the end: {missed}."] if missed else [],
            table=[row if has_roles else row[::2] for row in key] if labels else (),
        ),
    ]
    return typeset(f"Contents of case {view.reference}", "Contents", sections)
