"""What recipients see a file called: a standard title from fixed words, or one that was typed."""

import hashlib
import unicodedata
from collections.abc import Sequence
from dataclasses import dataclass

from services.redaction.domain.records import Item
from shared.domain.document_names import add_reference, describe_document
from shared.domain.errors import Invalid
from shared.domain.file_types.filetypes import PICTURES
from shared.ports.records import Record

MAX_TITLE = 100
_KINDS = {
    **dict.fromkeys(("eml", "msg", "winmail"), "Email"),
    **dict.fromkeys(("xlsx", "xls", "xlsb", "ods", "csv"), "Table"),
    **dict.fromkeys(("pptx", "ppt", "odp"), "Slides"),
    **dict.fromkeys(PICTURES - {"tiff"}, "Picture"),
}
"""Anything else is a document, a TIFF too: that is usually a scan."""


@dataclass(frozen=True, slots=True)
class FileTitle:
    """The title that an officer typed for a file; ``id`` is the item's."""

    id: str
    document: str
    case: str
    version: int
    sealed: bytes
    typed_by: str

    @property
    def digest(self) -> str:
        """Changes with the title. It is of the ciphertext, so it cannot confirm a guess."""
        return hashlib.sha256(self.sealed).hexdigest()


RECORDS = (Record(FileTitle, "file_title", indexed=(("document", "version"),)),)


def normalise_title(untrusted_title: str) -> str:
    """The title on one line. Raises Invalid ``title-too-long`` or ``title-characters``."""
    title = " ".join(unicodedata.normalize("NFC", untrusted_title).split())
    if len(title) > MAX_TITLE:
        raise Invalid("title-too-long", f"Shorten the title to {MAX_TITLE} characters or fewer")
    if not title.isprintable():
        raise Invalid("title-characters", "Type the title again: it contains invisible characters")
    return title


def is_attached(file: Item, items: Sequence[Item]) -> bool:
    """Whether a file came inside another readable one, and not merely in a ZIP."""
    return any(file.path.startswith(f"{one.path}.") for one in items if one.state == "read")


def sort_files(items: Sequence[Item]) -> list[Item]:
    """Return the files in the order that their document has them: the second before the tenth."""
    return sorted(items, key=lambda item: [int(part) for part in item.path.split(".")])


def make_standard_titles(items: Sequence[Item], reference: str, purpose: str) -> dict[str, str]:
    """By id, for each readable file: ``H-02 Email from the police``, ``Attachment 2 to H-02``.

    Where a document has several parts, each has the number by which its copies refer to it.
    """
    files = [one for one in items if one.state == "read"]
    has_several_parts = sum(one.path != "0" for one in items) > 1
    titles = {}
    for file in sort_files(files):
        kind = _KINDS.get(file.file_type, "Document")
        number = f" {file.path[2:]}".rstrip() if has_several_parts else ""
        if is_attached(file, files):
            relation = f"Picture{number} in" if kind == "Picture" else f"Attachment{number} to"
            titles[file.id] = f"{relation} {reference or 'the document'}"
        else:
            title = describe_document(purpose, kind + number)
            title = title if number in title else f"{title}, part{number}"
            titles[file.id] = add_reference(title, reference, purpose)
    return titles
