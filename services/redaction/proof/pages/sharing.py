"""Reads the pages of a page edition that ``page_proof`` leaves, and of typed ones only a part.

A page of which the source's pixels and words are known is compared with them (``sameness``): only
what is neither the source's nor proved by its drawing (``written_check``) is read, with a sample of
what is the source's. Every other page is read whole. A sample that does not read as the evidence
says, or not surely, has its page read whole; one that plainly says something else has every page
read. So has a page of a few words: the source may have been read upside down, and the sample would
be too. Writing that is sideways, aslant or pale (``rotated_and_faint``) is read on every page,
whatever the evidence says.
"""

import io
from collections import defaultdict
from collections.abc import Collection, Generator, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from enum import StrEnum
from typing import TYPE_CHECKING, Any

import pypdfium2
import pypdfium2.raw as pdfium
from PIL import Image, ImageChops

from services.redaction.proof.memo import make_key
from services.redaction.proof.pages.evidence import Evidence, Seen
from services.redaction.proof.pages.sameness import (
    compare,
    count_sampled,
    cut_of,
    lines_of,
    pale_letters,
    sample,
)
from services.redaction.proof.pdfs.document import pdf_bytes
from services.redaction.proof.pdfs.raw import names
from services.redaction.proof.pdfs.signature import signature_of
from services.redaction.proof.pdfs.specimen import likeness
from services.redaction.proof.recognition import ocr
from services.redaction.proof.recognition.morphology import Box, paper_of
from services.redaction.proof.registered.search import View
from services.redaction.proof.views.parts import Found, Unreadable
from shared.domain.errors import Unavailable

if TYPE_CHECKING:
    from services.redaction.proof.pages.written_check import WrittenCheck

SAME, WRITTEN = "file/ocr-same", "file/written"
_ALIKE, _OTHER = 0.88, 0.5  # shares of letters: read as the evidence says, or something else
_SMALL = 4  # how much smaller a page is drawn to see that its picture is what it shows
_APART = 40  # levels by which two ways to shrink a picture may differ in a block
_OFF = 0.02  # points
_INVISIBLE = 3
_ALTERING = frozenset(
    b"SMask SMaskInData Mask ImageMask ExtGState Group OC OCProperties Alternates CropBox".split()
)
"""Without these and a clipping path, a page shows a picture as it is."""


@dataclass(slots=True)
class Account:
    """Numbers of the pages read whole, and of those proven the same, with lines read of these.

    ``recalled`` are those of the same that were read for an earlier edition.
    """

    whole: set[int] = field(default_factory=set)
    same: set[int] = field(default_factory=set)
    sampled: int = 0
    recalled: set[int] = field(default_factory=set)


class _Kind(StrEnum):
    WHOLE, CUTS, SAMPLE = "whole", "cuts", "sample"


@dataclass(frozen=True, slots=True)
class _Asked:
    """A picture given to the engine: of which page, why, and what it should say."""

    page: int
    kind: _Kind
    says: str = ""


def shared_views(
    data: bytes,
    engine: str,
    evidence: Evidence,
    key: bytes,
    account: Account,
    done: Collection[int] = (),
) -> Iterator[Found]:
    """What an eye reads on every page that is not ``done``, words proven the same included.

    ``key`` chooses the sample; ``account`` is told which pages were read how.
    """
    try:
        yield from _Sharing(data, engine, evidence, key, account, done).views()
    except Unavailable:
        raise
    except Exception:  # noqa: BLE001 - whatever a damaged file does to the library is one answer
        yield Unreadable("file/ocr", "cannot-render")


def cut_sheet(data: bytes, *, blank: bool) -> Image.Image:
    """What is read of a picture without any evidence of words, its source blank or the same."""
    with Image.open(io.BytesIO(data)) as opened:
        shown = opened.convert("L")
    source = Image.new("L", shown.size, 255) if blank else shown
    cuts = compare(source, shown, ()).cuts
    return ocr.stacked([shown.crop(box) for box in cuts]) if cuts else Image.new("L", (8, 8))


class _Sharing:
    def __init__(
        self,
        data: bytes,
        engine: str,
        evidence: Evidence,
        key: bytes,
        account: Account,
        done: Collection[int],
    ) -> None:
        self._document = pypdfium2.PdfDocument(data)
        self._shown = PagePictures(data)
        self._numbers = [at for at in range(1, len(self._document) + 1) if at not in done]
        self._engine, self._evidence, self._key = engine, evidence, key
        self._account = account
        self._asked: list[_Asked] = []
        self._said: list[Found] = []
        self._written: WrittenCheck | None = None
        self._keys: dict[int, str] = {}
        self._read: dict[int | None, list[Found]] = defaultdict(list)

    def views(self) -> Iterator[Found]:
        try:
            again = yield from self._answers(self._pictures())
            yield from self._note_read(self._said)
            for number in self._keys.keys() & self._account.same - again:
                self._evidence.memo.put(self._keys[number], self._read[number])
            self._account.whole |= again
            self._account.same -= again
            wanted = map(self._whole, sorted(self._account.whole))
            yield from self._answers(wanted, whole=True)
        finally:
            self._document.close()

    def _note_read(self, found: Iterable[Found]) -> Iterator[Found]:
        for one in found:
            self._read[one.page].append(one)
            yield one

    def _answers(
        self, pictures: Iterator[Image.Image], *, whole: bool = False
    ) -> Generator[Found, None, set[int]]:
        """Views of what was read; gives the pages that must be read whole after all."""
        again: set[int] = set()
        at = len(self._asked)
        for reads in ocr.read_all(pictures, self._engine, ocr.DPI, whole=whole):
            asked = self._asked[at]
            at += 1
            if reads is None:
                yield from self._note_read([Unreadable("file/ocr", "ocr-failed", asked.page)])
                continue
            yield from self._note_read(ocr.text_views(reads, asked.page))
            if asked.kind is not _Kind.SAMPLE:
                continue
            alike = likeness(asked.says, reads[0].text)
            if alike < _OTHER:
                again.update(self._numbers)
            elif alike < _ALIKE or not reads[0].is_sure(ocr.SURE):
                again.add(asked.page)
        return again

    def _pictures(self) -> Iterator[Image.Image]:
        for number in self._numbers:
            known = self._evidence.pages.get(number)
            shown = self._shown.extract(self._document[number - 1]) if known else None
            if known is None or shown is None or _is_short(known.words):
                self._account.whole.add(number)
                continue
            if self._recall(number, shown):
                continue
            if (source := self._evidence.picture(number)) is None:
                self._account.whole.add(number)
                continue
            written = self._list_proved(number, source, shown)
            found = compare(source, shown, known.words, [box for box, _ in written])
            if found.cuts is None:
                self._account.whole.add(number)
                continue
            self._account.same.add(number)
            self._said.append(View(WRITTEN, " ".join(text for _, text in written), number))
            self._astray(number, shown)
            yield from self._parts(number, shown, found.same, found.cuts)

    def _recall(self, number: int, shown: Image.Image) -> bool:
        """Take what was read of this very page for an earlier edition, if it was."""
        given = self._evidence.describe_page(number), shown.size, shown.tobytes()
        key = make_key("read", ocr.name_engine(self._engine), *given)
        if (views := self._evidence.memo.get(key)) is None:
            self._keys[number] = key
            return False
        self._said += views
        self._account.same.add(number)
        self._account.recalled.add(number)
        # A certificate must not tell that somebody else has had this page.
        lines = [line for one in views if one.place == SAME for line in one.text.split("\n")]
        self._account.sampled += count_sampled(len(lines))
        return True

    def _list_proved(
        self, number: int, source: Image.Image, shown: Image.Image
    ) -> list[tuple[Box, str]]:
        """The new words of a page that are known by their drawing."""
        changes = self._evidence.changes.get(number)
        if changes is None or source.size != shown.size:
            return []
        from services.redaction.proof.pages import written_check  # noqa: PLC0415 - loads OpenCV

        self._written = self._written or written_check.WrittenCheck()
        return self._written.list_proved(shown, source, changes)

    def _astray(self, number: int, shown: Image.Image) -> None:
        """Reads what the source's reader may have passed over, or boxed with other words."""
        reads = ocr.read_astray(shown, self._engine, ocr.DPI)
        if reads is None:
            self._said.append(Unreadable(ocr.READ, "ocr-failed", number))
        else:
            self._said += ocr.text_views(reads, number)

    def _parts(
        self, number: int, shown: Image.Image, same: Sequence[Seen], cuts: Sequence[Box]
    ) -> Iterator[Image.Image]:
        paper = paper_of(shown) or 255
        if cuts:
            self._asked.append(_Asked(number, _Kind.CUTS))
            pieces = [shown.crop(box) for box in cuts]
            pale = [pale_letters(piece, paper) for piece in pieces]
            yield ocr.stacked([*pieces, *(letters for letters in pale if letters is not None)])
        lines = lines_of(same)
        if not lines:
            return
        said = [" ".join(word.text for word in line) for line in lines]
        self._said.append(View(SAME, "\n".join(said), number))
        chosen = sample(lines, self._key, number)
        self._account.sampled += len(chosen)
        says = "\n".join(" ".join(word.text for word in line) for line in chosen)
        self._asked.append(_Asked(number, _Kind.SAMPLE, says))
        yield ocr.stacked([_lone(shown, paper, line) for line in chosen])

    def _whole(self, number: int) -> Image.Image:
        self._asked.append(_Asked(number, _Kind.WHOLE))
        page = self._document[number - 1]
        drawn: Image.Image = ocr.drawn(page)
        page.close()
        return drawn


def _is_short(words: Sequence[Seen]) -> bool:
    return sum(len(word.text) for word in words) < ocr.FEW


def _lone(shown: Image.Image, paper: int, line: Sequence[Seen]) -> Image.Image:
    """A line cut from its page, without what stands between or beside its own words."""
    box = cut_of(line, shown.size)
    sheet = Image.new("L", (box[2] - box[0], box[3] - box[1]), paper)
    for word in line:
        own = cut_of([word], shown.size)
        sheet.paste(shown.crop(own), (own[0] - box[0], own[1] - box[1]))
    return sheet


class PagePictures:
    """Takes from the pages of one file the one picture that each is."""

    def __init__(self, data: bytes) -> None:
        file = pdf_bytes(data)
        # In its one form a signature is the file's only annotation, and draws nothing.
        self._signatures = int(signature_of(data, file.objects) is not None)
        self._plain = not any(names(one.body) & _ALTERING for one in file.bodies)

    def extract(self, page: Any) -> Image.Image | None:
        """In grey; None when the page shows anything else or differs. The page is closed."""
        try:
            item = _only_picture(page, self._signatures)
            if item is None:
                return None
            picture: Image.Image = item.get_bitmap().to_pil().convert("L")
            clip = pdfium.FPDFPageObj_GetClipPath(item.raw)
            if self._plain and pdfium.FPDFClipPath_CountPaths(clip) <= 0:
                return picture
            small = page.render(scale=picture.width / page.get_width() / _SMALL, grayscale=True)
            return picture if _agree(picture, small.to_pil()) else None
        finally:
            page.close()


def _only_picture(page: Any, signatures: int) -> Any:
    if page.get_rotation() or pdfium.FPDFPage_GetAnnotCount(page) > signatures:
        return None
    pictures = []
    for at in range(pdfium.FPDFPage_CountObjects(page)):
        raw = pdfium.FPDFPage_GetObject(page, at)
        kind = pdfium.FPDFPageObj_GetType(raw)
        if kind == pdfium.FPDF_PAGEOBJ_IMAGE:
            pictures.append(raw)
        elif (
            kind != pdfium.FPDF_PAGEOBJ_TEXT
            or pdfium.FPDFTextObj_GetTextRenderMode(raw) != _INVISIBLE
        ):
            return None
    if len(pictures) != 1:
        return None
    item = next(iter(page.get_objects(filter=[pdfium.FPDF_PAGEOBJ_IMAGE], max_depth=1)))
    wide, high = page.get_size()
    expected = (wide, 0.0, 0.0, high, 0.0, 0.0)
    off = max(abs(a - b) for a, b in zip(item.get_matrix().get(), expected, strict=True))
    return item if off <= _OFF else None


def _agree(picture: Image.Image, small: Image.Image) -> bool:
    """Whether a page drawn small is its picture made small."""
    other = picture.resize(small.size, Image.Resampling.BOX)
    difference = ImageChops.difference(other.reduce(_SMALL), small.reduce(_SMALL))
    most = difference.getextrema()[1]
    return isinstance(most, int) and most <= _APART
