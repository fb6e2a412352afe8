"""A release's copies as one PDF, with contents, bookmarks and running page numbers.

Only files that have the digest of a proved copy are opened, and the pages that storage writes
itself: the contents, and one in the place of each spreadsheet. The result is read back, and leaves
only if each page draws what its copy's page draws, and its number.
"""

import errno
import hashlib
import io
import os
import tempfile
import threading
import weakref
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import ExitStack
from functools import partial
from typing import IO, Any, NamedTuple

import pikepdf
from pikepdf import Array, Dictionary, Name, Pdf

from services.storage.web.downloads.deferred_pictures import (
    append_pictures,
    defer_pictures,
    open_pdf,
)
from services.storage.web.downloads.encrypted_file import EncryptedFile
from shared.domain.errors import Corrupt, Unavailable
from shared.pdf.pdf_binding import TaggedPages, make_bookmark
from shared.system.heap import give_back

_MOST_TAGGED = 40_000  # objects of all the copies; each costs some kilobytes of memory
_BAND = 22  # points added below a page for its number, so that this covers nothing
_FONT = "/BundleNumber"
_PAGE_KEYS = frozenset(
    {"/Type", "/Parent", "/MediaBox", "/Resources", "/Contents", "/Group"}
    | {"/StructParents", "/Tabs", "/Rotate"}
)
_UNTAGGED = "This PDF is too large to keep its tags. With a screen reader, use the separate files."
_ONE_AT_A_TIME = threading.Lock()

WriteContents = Callable[[Mapping[str, range], Sequence[str]], bytes]
"""Makes the front pages from each copy's page numbers, by its key, and from notes."""


class BoundCopy(NamedTuple):
    """A proved PDF: its bookmark's ``title``, and the ``reference`` that its pages bear."""

    key: str
    title: str
    reference: str
    sha256: str
    chunks: Iterable[bytes]


class _Part(NamedTuple):
    title: str
    pdf: Pdf
    footers: Sequence[str]


def stream_bound_copies(
    copies: Iterable[BoundCopy], write_contents: WriteContents
) -> tuple[int, str, Iterator[bytes]]:
    """The size, the digest and the bytes of the proved PDF.

    Raises Corrupt ``bundle-unproved``, or Unavailable ``bundle-no-room``.
    """
    try:
        with _ONE_AT_A_TIME, ExitStack() as files:
            made, expected = _bind(
                copies, write_contents, files.enter_context(tempfile.TemporaryFile())
            )
            give_back()
            _prove(made, expected)
            weakref.finalize(made, files.pop_all().close)  # also if nobody ever reads it
    except pikepdf.PdfError:
        raise _unproved() from None  # the library's message may quote the file
    except OSError as error:
        said = "The server has no room to make one PDF of this size. Download the ZIP file."
        raise Unavailable("bundle-no-room", said) from error
    finally:
        give_back()
    made.seek(0)
    digest = hashlib.file_digest(made, "sha256").hexdigest()
    made.seek(0)
    return made.size, digest, iter(partial(made.read, 1 << 20), b"")


def _fetch(copy: BoundCopy, disk: IO[bytes]) -> EncryptedFile:
    file, digest = EncryptedFile(disk), hashlib.sha256()
    for chunk in copy.chunks:
        room = os.fstatvfs(disk.fileno())
        if room.f_bavail * room.f_frsize < 3 * disk.tell():  # the result, and half left for others
            raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))
        file.write(chunk)
        digest.update(chunk)
    if digest.hexdigest() != copy.sha256:
        raise _unproved()
    return file


def _bind(
    copies: Iterable[BoundCopy], write_contents: WriteContents, disk: IO[bytes]
) -> tuple[EncryptedFile, list[bytes]]:
    """The file, and the digest that each of its pages must have."""
    with ExitStack() as opened:
        sources, parts, numbers, first = [], [], dict[str, range](), 1
        for copy in copies:
            sources.append(_fetch(copy, disk))
            pdf = opened.enter_context(open_pdf(sources[-1]))
            numbers[copy.key] = own = range(first, first := first + len(pdf.pages))
            parts.append(
                _Part(copy.title, pdf, [f"Page {n} of this PDF    {copy.reference}" for n in own])
            )
        is_tagged = sum(int(one.pdf.trailer.Size) for one in parts) <= _MOST_TAGGED
        contents = write_contents(numbers, [] if is_tagged else [_UNTAGGED])
        front = opened.enter_context(Pdf.open(io.BytesIO(contents)))
        parts.insert(0, _Part("Contents and key", front, [""] * len(front.pages)))
        expected = [digest for part in parts for digest in _hash_pages(part.pdf, part.footers)]
        whole, made = opened.enter_context(Pdf.new()), EncryptedFile(disk)
        for source, part in enumerate(parts[1:]):
            defer_pictures(part.pdf, source)
        _join(whole, parts, is_tagged=is_tagged)
        writer = io.BufferedWriter(made, 1 << 20)
        whole.save(
            writer,
            compress_streams=False,
            stream_decode_level=pikepdf.StreamDecodeLevel.none,
            deterministic_id=True,
            min_version="1.7",
        )
        writer.detach()
    append_pictures(made, sources)
    return made, expected


def _join(whole: Pdf, parts: Sequence[_Part], *, is_tagged: bool) -> None:
    tags = TaggedPages(whole) if is_tagged else None
    with whole.open_outline() as outline:
        for title, pdf, _ in parts:
            outline.root.append(make_bookmark(title, pdf, len(whole.pages)))
            for page in pdf.pages:
                for key in page.obj.keys() - _PAGE_KEYS:
                    del page.obj[key]
            if tags:
                tags.append(pdf)
            else:
                whole.pages.extend(pdf.pages)
    font = whole.make_indirect(
        Dictionary(Type=Name.Font, Subtype=Name.Type1, BaseFont=Name.Helvetica)
    )
    for page, footer in zip(whole.pages, (f for one in parts for f in one.footers), strict=True):
        before, after = _write_frame(page, footer)
        page.contents_add(before, prepend=True)
        page.contents_add(after)
        page.add_resource(font, Name.Font, Name(_FONT))
        box = pikepdf.Rectangle(page.mediabox)
        page.mediabox = Array([box.llx, box.lly - _BAND, box.urx, box.ury])
    front = parts[0].pdf
    whole.docinfo.Title = str(front.docinfo.Title)
    whole.Root.Lang, whole.Root.PageMode = "en-GB", Name.UseOutlines
    whole.Root.PageLabels = Dictionary(
        Nums=[0, Dictionary(S=Name.r), len(front.pages), Dictionary(S=Name.D)]
    )


def _write_frame(page: pikepdf.Page, footer: str) -> tuple[bytes, bytes]:
    """What is drawn before a page and after it: a clip to its own edges, and its footer."""
    box, words = pikepdf.Rectangle(page.mediabox), footer.strip().encode("ascii", "replace").hex()
    clip = f"q {box.llx:.3f} {box.lly:.3f} {box.width:.3f} {box.height:.3f} re W n\n"
    place = f"{box.llx + 20:.3f} {box.lly - 12:.3f}"
    return (
        clip.encode(),
        f"\nQ /Artifact BMC BT {_FONT} 10 Tf {place} Td <{words}> Tj ET EMC".encode(),
    )


def _hash_pages(pdf: Pdf, footers: Sequence[str] = ()) -> Iterator[bytes]:
    """For each page, a digest of what it draws and draws with; with ``footers``, as if framed."""
    known: dict[tuple[int, int], bytes] = {}

    def hash_object(one: Any) -> bytes:
        if not isinstance(one, pikepdf.Array | pikepdf.Dictionary | pikepdf.Stream):
            return repr(one).encode()
        if not one.is_indirect or one.objgen not in known:
            if isinstance(one, pikepdf.Array):
                parts = list(map(hash_object, one.as_list()))
            else:
                keys = sorted(one.keys() - {"/Length", _FONT})
                parts = [key.encode() + its for key in keys if (its := hash_object(one[key]))]
            parts += [one.read_raw_bytes()] if isinstance(one, pikepdf.Stream) else []
            known[one.objgen] = hashlib.sha256(b"\0".join(parts)).digest() if parts else b""
        return known[one.objgen]

    for number, page in enumerate(pdf.pages):
        drawn = page.obj.get("/Contents", Array())
        streams = drawn.as_list() if isinstance(drawn, Array) else [drawn]
        before, after = _write_frame(page, footers[number]) if footers else (b"", b"")
        content = b"".join([before, *(one.read_bytes() for one in streams), after])
        yield hashlib.sha256(content + hash_object(page.resources)).digest()


def _prove(made: EncryptedFile, expected: list[bytes]) -> None:
    with open_pdf(made) as pdf:
        has_more = "/Names" in pdf.Root or any(one.obj.keys() - _PAGE_KEYS for one in pdf.pages)
        if has_more or list(_hash_pages(pdf)) != expected:
            raise _unproved()


def _unproved() -> Corrupt:
    return Corrupt("bundle-unproved", "The single PDF failed its check. Download the ZIP file.")
