"""Whether each picture of a typeset edition is the first page of an edition proved by itself.

The verifier is given those editions, and reduces and codes their pages again. A picture passes if
its bytes are the same and it has no mask or other entry that changes what it shows.
"""

import io
from collections.abc import Iterator
from hashlib import sha256

from PIL import Image

from services.redaction.proof.pages.evidence import Evidence
from services.redaction.proof.pdfs.document import PdfBytes, pdf_bytes
from services.redaction.proof.pdfs.raw import Undecodable, names
from services.redaction.proof.pdfs.values import parse

NOT_PROVED = "picture-not-proved"
_QUALITY = 85
_ENTRIES = frozenset(b"Type Subtype Width Height ColorSpace BitsPerComponent Filter Length".split())


def prove_pictures(data: bytes, evidence: Evidence) -> frozenset[bytes] | None:
    """The digests of a PDF's pictures; None if any of them is not one of the evidence's pages."""
    expected, found = frozenset(_hash_pages(evidence)), set()
    for item in pdf_bytes(data).objects:
        if item.stream is not None and b"Image" in names(item.body):
            found.add(digest := sha256(item.stream).digest())
            entries = parse(item.body)
            if digest not in expected or not isinstance(entries, dict) or set(entries) - _ENTRIES:
                return None
    return frozenset(found)


def _hash_pages(evidence: Evidence) -> Iterator[bytes]:
    for at, size, wide, high in evidence.pictures or ():
        page = _open_first_page(PdfBytes(evidence.held[at : at + size]))
        if page is not None and 0 < wide <= page.width and 0 < high <= page.height:
            made = io.BytesIO()
            page.resize((wide, high), Image.Resampling.LANCZOS).save(made, "JPEG", quality=_QUALITY)
            yield sha256(made.getbuffer()).digest()


def _open_first_page(file: PdfBytes) -> Image.Image | None:
    """The one picture of a page edition's first page; None for any other file."""
    try:
        [reference] = file.entry(file.pages()[0][b"Resources"], b"XObject").values()
        content = file.content(file.by_number[reference.number])
        if content.image:
            return Image.open(io.BytesIO(content.data), formats=["JPEG"]).convert("RGB")
        wide, high = (int(file.entry(reference, side)) for side in (b"Width", b"Height"))
        return Image.frombytes("1", (wide, high), content.data).convert("RGB")
    except AttributeError, LookupError, OSError, TypeError, ValueError, Undecodable:
        return None
