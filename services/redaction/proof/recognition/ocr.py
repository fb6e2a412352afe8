"""Reads rendered pages and pictures as an eye would: with tesseract, or else the PP-OCR models.

Pictures go to tesseract's library where that is loaded, else to the program through files in
memory, several at a time. What is read of a text file is explained in ``specimen``.

The engine reads a page that lies upside down as other words, of most of which it is unsure. Such a
page, and one of a few letters, is read in every position, and a name found in any of them is found.
On any other whole page the same is done with each stretch of a line that the engine is unsure of.
What it passes over altogether is found by ``rotated_and_faint``, and read by itself.
"""

import io
import os
import shutil
import signal
import subprocess
from bisect import bisect_right
from collections import deque
from collections.abc import Callable, Collection, Hashable, Iterator, Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass, field, replace
from functools import partial
from hashlib import sha256
from itertools import accumulate, batched, islice
from typing import Any

import pypdfium2
from PIL import Image, ImageOps

from services.redaction.proof.fold import unconfused
from services.redaction.proof.pdfs.document import PdfBytes, pdf_bytes
from services.redaction.proof.pdfs.raw import names
from services.redaction.proof.pdfs.signature import signature_of
from services.redaction.proof.pdfs.specimen import Line, reads_alike
from services.redaction.proof.recognition import libtesseract, model_client
from services.redaction.proof.recognition.leader_dots import erase_leader_dots
from services.redaction.proof.recognition.placed_words import LEVEL, UNKNOWN, Cut, Word
from services.redaction.proof.recognition.rotated_and_faint import find_astray
from services.redaction.proof.registered.search import View
from services.redaction.proof.report import MODELS as MODELS  # noqa: PLC0414
from services.redaction.proof.report import TESSERACT
from services.redaction.proof.views.parts import Found, Unreadable
from services.redaction.proof.views.pdf_pages import own_reader
from shared.domain.errors import Unavailable
from shared.system.cores import count_cores
from shared.system.syscalls import create_memfd

DPI = 150
_SPECIMEN_DPI = 150
_ONE_THREAD = {"OMP_THREAD_LIMIT": "1", "PATH": os.defpath, "LANG": "C.UTF-8"}
_SECONDS = 120  # for each page
_TOGETHER = 12  # pages to one process of the engine
_INK = 24  # levels between the darkest and the lightest point of a page that shows nothing
_MARGIN = 20
_EDGE, _CUTS, _LEAST_TURNED = 4, 40, 2  # dots round a cut, cuts to a sheet, letters of one
_PAGE, _PARAGRAPH, _LINE, _WORD = "1", "3", "4", "5"  # rows of the engine's table
_COLUMNS = 12
SURE = 60.0  # of a hundred; upside down, most words of a page are read at less
_SURE_OF_FEW, FEW = 90.0, 100
_SURE_OF_STRETCH = 80.0
_TOO_FEW = 20  # letters: a word or two may be read upside down beyond any doubt, as another
_AS_GOOD, _LEAST_ASTRAY = 5.0, 3  # less sure than the other way up; letters of the shortest word
_AS_PAGE, _AS_LINES = "3", "6"  # looking for columns first, the engine drops a word by itself
_FROM_OUTSIDE = frozenset({-signal.SIGKILL, -signal.SIGTERM})
_OTHER_INK = frozenset({b"Type3", b"Pattern", b"Shading", b"Annots", b"AcroForm"})

DONE, BY_SPECIMEN, SHARED = "done", "by-specimen", "shared"
SPECIMEN, READ = "file/ocr-specimen", "file/ocr"
UNBLANKED = "unblanked"
"""In the ``info`` of a page with blanked words: the page itself, since a watermark crosses them."""


@dataclass(frozen=True, slots=True)
class Stretch:
    """Words that follow each other closely on a line, and how sure the average letter is."""

    box: tuple[int, int, int, int]
    text: str
    sure: float
    words: tuple[Word, ...] = ()

    def joined(self, word: Stretch) -> Stretch | None:
        """Both as one, or None where they stand further apart than their line is thick."""
        x0, y0, x1, y1 = zip(self.box, word.box, strict=True)
        box = (min(x0), min(y0), max(x1), max(y1))
        if max(max(x0) - min(x1), max(y0) - min(y1)) > min(box[2] - box[0], box[3] - box[1]):
            return None
        own, more = len(self.text), len(word.text)
        sure = (self.sure * own + word.sure * more) / (own + more)
        return Stretch(box, f"{self.text} {word.text}", sure, self.words + word.words)


@dataclass(slots=True)
class Read:
    """The words of a picture, line by line, and how sure the engine was of how many letters.

    In what is ``doubtful`` only long values count, spelt exactly.
    """

    lines: list[list[str]] = field(default_factory=list)
    sure: list[tuple[float, int]] = field(default_factory=list)
    stretches: list[Stretch] = field(default_factory=list)
    doubtful: bool = False
    words: list[Word] = field(default_factory=list)

    def add(self, level: str, sure: str, text: str, place: Sequence[str]) -> None:
        """Take in a row of the engine's table; ``place`` is left, top, width and height."""
        if level in {_PARAGRAPH, _LINE}:  # an empty line parts paragraphs
            self.lines.append([])
        elif level == _WORD and text.strip():
            left, top, wide, high = map(int, place)
            way = UNKNOWN if high > 2 * wide and len(text) >= _LEAST_ASTRAY else LEVEL
            self.add_word(Word(text, (left, top, left + wide, top + high), way=way), float(sure))

    def add_word(self, word: Word, sure: float) -> None:
        """Take in the next word of the last line."""
        self.words.append(word._replace(line=len(self.lines)))
        stretch = Stretch(word.box, word.text, sure, (self.words[-1],))
        if self.lines[-1] and (joined := self.stretches[-1].joined(stretch)):
            self.stretches[-1] = joined
        else:
            self.stretches.append(stretch)
        self.lines[-1].append(word.text)
        self.sure.append((sure, len(word.text)))

    @property
    def text(self) -> str:
        """What the picture says."""
        return "\n".join(map(" ".join, self.lines))

    @property
    def letters(self) -> int:
        """How many there are."""
        return sum(size for _, size in self.sure)

    def is_sure(self, least: float) -> bool:
        """Whether most letters are at least so sure."""
        return 2 * sum(size for sure, size in self.sure if sure >= least) > self.letters

    @property
    def mean(self) -> float:
        """How sure the average letter is."""
        return sum(sure * size for sure, size in self.sure) / max(self.letters, 1)

    def surely(self, letters: int = 0) -> Read:
        """Only the stretches that are sure, of at least so many letters and figures."""
        sure = [
            one
            for one in self.stretches
            if one.sure >= SURE and sum(map(str.isalnum, one.text)) >= letters
        ]
        words = [word._replace(line=at) for at, one in enumerate(sure) for word in one.words]
        return Read([[one.text] for one in sure], words=words)

    def move_words(self, locate: Callable[[Word], Word]) -> Read:
        """The same, with its words at their places on the page that its picture was made from."""
        return replace(self, words=[locate(word) for word in self.words])


def available() -> str | None:
    """Tesseract's path, or None when there is none."""
    return shutil.which("tesseract")


def choose_engine() -> str | None:
    """Tesseract's path, else ``MODELS`` if they are installed, else None."""
    return available() or (MODELS if model_client.find_model_files() else None)


def name_engine(engine: str) -> str:
    """What a report calls an engine."""
    return MODELS if engine == MODELS else TESSERACT


def how_to_read(data: bytes, kind: str, *, pictures_proved: bool = False) -> str:
    """``by-specimen`` for a file already looked at that shows letters of fonts only, else ``done``.

    Asked after the file's other views were taken: these collect the specimen.
    """
    if kind != "pdf":
        return DONE
    file = pdf_bytes(data)
    found = own_reader(file).specimen
    signature = signature_of(data, file.objects)  # in its one form it draws nothing
    bodies = (signature.apart(item) if signature else item.body for item in file.bodies)
    used: set[bytes] = set().union(*map(names, bodies))
    enough = found.enough and (pictures_proved or not found.has_pictures)
    return BY_SPECIMEN if enough and found.lines() and not used & _OTHER_INK else DONE


def is_typeset(data: bytes, kind: str) -> bool:
    """Whether a file is a PDF without a picture among its objects."""
    return kind == "pdf" and not any(b"Image" in names(one.body) for one in pdf_bytes(data).objects)


def ocr_views(
    data: bytes, kind: str, engine: str, proved: Collection[bytes] = ()
) -> Iterator[Found]:
    """What the engine reads on every page of a PDF, or in a picture.

    Pictures whose digests are ``proved`` were read as editions of their own, and are not drawn.

    Raises Unavailable ``engine-stopped`` when it could not start or something outside ended it.
    """
    pages = _pdf_pages(data, proved) if kind == "pdf" else _frames(data)
    try:
        yield from _views(read_all(pages, engine, DPI, whole=True))
    except Unavailable:
        raise
    except Exception:  # noqa: BLE001 - whatever a damaged file does to the library is one answer
        yield Unreadable("file/ocr", "cannot-render")


def unread_typefaces(data: bytes, known: frozenset[Hashable]) -> list[list[Line]]:
    """A file's specimen by typeface, without those of which every glyph is known."""
    by_font: dict[Hashable, list[Line]] = {}
    for line in own_reader(pdf_bytes(data)).specimen.lines():
        by_font.setdefault(line.piece.font.glyphs.family, []).append(line)
    return [lines for lines in by_font.values() if not all(one.glyphs() <= known for one in lines)]


def specimen_views(
    data: bytes,
    engine: str,
    known: frozenset[Hashable] = frozenset(),
    proved: Collection[bytes] = (),
) -> Iterator[Found]:
    """What the engine reads of a specimen, or of every page when it is not what the text says."""
    file = pdf_bytes(data)
    groups = unread_typefaces(data, known)
    try:
        sheets = _sheets(file, groups)
        found = list(read_all(iter(sheets), engine, _SPECIMEN_DPI))
        alike = all(
            reads and reads_alike([line.piece.text for line in lines], reads[0].text)
            for lines, reads in zip(groups, found, strict=True)
        )
    except Unavailable:
        raise
    except Exception:  # noqa: BLE001 - see above
        alike = False
    if not alike:
        yield from ocr_views(data, "pdf", engine, proved)
        return
    yield from _views(iter(found), SPECIMEN)


def _views(found: Iterator[list[Read] | None], place: str = "file/ocr") -> Iterator[Found]:
    for number, reads in enumerate(found, 1):
        if reads is None:
            yield Unreadable(place, "ocr-failed", number)
        else:
            yield from text_views(reads, number, place)


def text_views(reads: Sequence[Read], number: int, place: str = "file/ocr") -> Iterator[View]:
    """What was read, as it was read, and with digits between letters as the letters they may be."""
    for read in reads:
        yield View(place, read.text, page=number, raw=read.doubtful)
        plain = unconfused(read.text)
        if plain != read.text:
            yield View(place, plain, page=number, raw=read.doubtful)


def read_all(
    pictures: Iterator[Image.Image],
    engine: str,
    dpi: int,
    *,
    whole: bool = False,
    by_bands: bool = False,
) -> Iterator[list[Read] | None]:
    """Reads in order, as many processes at once as there are processors, little in memory.

    Each picture is read as it stands; a ``whole`` page that may lie askew in every position.
    With ``by_bands``, its bands of ink are read in its place. Writing that is turned or pale is
    still sought on the page itself.
    """
    lanes = 1 if engine == MODELS else count_cores()
    with ThreadPoolExecutor(lanes) as pool:
        waiting: deque[Future[list[list[Read] | None]]] = deque()
        while batch := list(islice(pictures, _TOGETHER)):
            waiting.append(pool.submit(_read, batch, engine, dpi, whole=whole, by_bands=by_bands))
            if len(waiting) > lanes:
                yield from waiting.popleft().result()
        while waiting:
            yield from waiting.popleft().result()


def _pdf_pages(data: bytes, proved: Collection[bytes] = ()) -> Iterator[Image.Image]:
    document = pypdfium2.PdfDocument(data)
    try:
        for page in document:
            for one in page.get_objects([pypdfium2.raw.FPDF_PAGEOBJ_IMAGE]) if proved else ():
                if sha256(one.get_data()).digest() in proved:
                    pypdfium2.raw.FPDFPageObj_SetIsActive(one, False)  # noqa: FBT003
            yield drawn(page)
            page.close()
    finally:
        document.close()


def drawn(page: Any) -> Image.Image:
    """A page of a PDF in grey, as the engine gets it."""
    picture: Image.Image = page.render(scale=DPI / 72, grayscale=True, may_draw_forms=True).to_pil()
    erase_leader_dots(page, picture)
    return picture


def _frames(data: bytes) -> Iterator[Image.Image]:
    with Image.open(io.BytesIO(data)) as picture:
        for index in range(getattr(picture, "n_frames", 1)):
            picture.seek(index)
            yield picture.convert("L")


def _sheets(file: PdfBytes, groups: Sequence[Sequence[Line]]) -> list[Image.Image]:
    """One picture for each typeface, with its lines cut from their pages, one below the other."""
    wanted = {line.page for lines in groups for line in lines}
    cuts: dict[int, Image.Image] = {}
    document = pypdfium2.PdfDocument(file.data)
    try:
        for number in sorted(wanted):
            page = document[number]
            left, bottom, _, top = page.get_cropbox()
            picture = page.render(scale=_SPECIMEN_DPI / 72, grayscale=True).to_pil()
            for line in (line for lines in groups for line in lines if line.page == number):
                cuts[id(line)] = _cut(picture, line, left, top)
            del bottom
            page.close()
    finally:
        document.close()
    return [stacked([cuts[id(line)] for line in lines]) for lines in groups]


def _cut(picture: Image.Image, line: Line, left: float, top: float) -> Image.Image:
    scale, piece = _SPECIMEN_DPI / 72, line.piece
    box = (
        int((piece.along - left - 1) * scale),
        int((top - piece.across - piece.size) * scale),
        int((piece.end - left + 1) * scale) + 1,
        int((top - piece.across + 0.3 * piece.size) * scale) + 1,
    )
    return _put_on_white(picture.crop(box))


def _put_on_white(cut: Image.Image) -> Image.Image:
    """A line on a fill, or white on dark, as dark on white. What cannot be seen stays unseen."""
    counts = cut.histogram()
    ground = counts.index(max(counts))
    reach = max(ground, 255 - ground)
    return cut.point([255 - 255 * abs(level - ground) // reach for level in range(256)])


def stacked(lines: Sequence[Image.Image]) -> Image.Image:
    """Cuts one below the other on one sheet."""
    wide = max(line.width for line in lines) + 2 * _MARGIN
    high = sum(line.height + _MARGIN for line in lines) + 2 * _MARGIN
    sheet = Image.new("L", (wide, high), 255)
    at = _MARGIN
    for line in lines:
        sheet.paste(line, (_MARGIN, at))
        at += line.height + _MARGIN
    return sheet


def read_astray(page: Image.Image, engine: str, dpi: int) -> list[Read] | None:
    """What is written on a page sideways, aslant or pale; None when the engine fails."""
    return _read_both_ways(find_astray(page), engine, dpi)


def _read_both_ways(cuts: Iterator[Cut], engine: str, dpi: int) -> list[Read] | None:
    found, edge = [], _MARGIN // 2
    while batch := list(islice(cuts, _CUTS)):
        framed = (cut.place(ImageOps.expand(cut.picture, edge, 255), -edge, -edge) for cut in batch)
        ways = [way for cut in framed for way in (cut, cut.rotate(180))]
        answer = _ask([way.picture for way in ways], engine, dpi, _AS_LINES)
        if answer is None:
            return None
        for at, (read, way) in enumerate(zip(answer, ways, strict=True)):
            # The wrong way up is nonsense, in which a short name would turn up by chance.
            if read.mean >= answer[at ^ 1].mean - _AS_GOOD:
                found.append(read.surely(_LEAST_ASTRAY).move_words(way.locate))
            found.append(replace(read, doubtful=True).move_words(way.locate))
    return found


def read_lines(cuts: Sequence[Image.Image], engine: str) -> list[Read] | None:
    """What each of some cuts of a line says; None when the engine fails."""
    found: list[Read] = []
    for batch in batched(cuts, _CUTS, strict=False):
        framed = [ImageOps.expand(cut, _EDGE, cut.tobytes()[0]) for cut in batch]
        if (answer := _ask(framed, engine, DPI, _AS_LINES)) is None:
            return None
        found += answer
    return found


def _read(
    pictures: Sequence[Image.Image], engine: str, dpi: int, *, whole: bool, by_bands: bool
) -> list[list[Read] | None]:
    """What each picture says; None for all of them when the engine fails on one."""
    found = (_read_bands if by_bands else _read_print)(pictures, engine, dpi, whole=whole)
    for at, reads in enumerate(found):
        if whole and reads is not None:  # also where nothing is dark enough to count as ink
            astray = read_astray(_find_unblanked(pictures[at]), engine, dpi)
            found[at] = None if astray is None else [*reads, *astray]
    return found


def _read_bands(
    pages: Sequence[Image.Image], engine: str, dpi: int, *, whole: bool
) -> list[list[Read] | None]:
    """What the bands of each page say. A band that recurs, such as a logo's, is read once."""
    from services.redaction.proof.recognition.bands import cut_bands  # noqa: PLC0415 - loads OpenCV

    banded = [[(_portable(band.picture), band) for band in cut_bands(page)] for page in pages]
    distinct = {pixels: band.picture for bands in banded for pixels, band in bands}
    answers = _read_print(list(distinct.values()), engine, dpi, whole=whole)
    said: dict[bytes, list[Read]] = {}
    for pixels, reads in zip(distinct, answers, strict=True):
        if reads is None:
            return [None for _ in pages]
        said[pixels] = reads
    return [
        [read.move_words(band.locate) for pixels, band in bands for read in said[pixels]]
        for bands in banded
    ]


def _read_print(
    pictures: Sequence[Image.Image], engine: str, dpi: int, *, whole: bool
) -> list[list[Read] | None]:
    """What the engine finds by itself on each picture; on a ``whole`` one, in every position."""
    inked = [at for at, picture in enumerate(pictures) if _has_ink(picture)]
    found: list[list[Read] | None] = [[Read()] for _ in pictures]
    answer = _ask([pictures[at] for at in inked], engine, dpi) if inked else []
    if answer is not None and whole and engine != MODELS:  # they read a line however it lies
        more = _turned([pictures[at] for at in inked], answer, engine, dpi)
    else:
        more = [[] for _ in inked]
    for at, index in enumerate(inked):
        found[index] = None if answer is None or more is None else [answer[at], *more[at]]
    return found


def _find_unblanked(picture: Image.Image) -> Image.Image:
    page = picture.info.get(UNBLANKED)  # a PNG file can put a text there
    return page if isinstance(page, Image.Image) else picture


def _turned(
    pages: Sequence[Image.Image], reads: Sequence[Read], engine: str, dpi: int
) -> list[list[Read]] | None:
    """What each page says in the other positions, or those stretches of it that may lie turned."""
    found: list[list[Read]] = [[] for _ in pages]
    sheets: list[tuple[int, list[Cut]]] = []
    for at, (page, read) in enumerate(zip(pages, reads, strict=True)):
        if _may_lie_askew(read):
            turned = [Cut(page).rotate(90 * quarters) for quarters in (1, 2, 3)]
            if (more := _ask([one.picture for one in turned], engine, dpi)) is None:
                return None
            found[at] = [one.move_words(way.locate) for one, way in zip(more, turned, strict=True)]
        else:
            cuts = [cut for one in read.stretches for cut in _other_ways(page, one)]
            sheets += [(at, list(batch)) for batch in batched(cuts, _CUTS, strict=False)]
    pictures = [stacked([cut.picture for cut in cuts]) for _, cuts in sheets]
    if (more := _ask(pictures, engine, dpi) if sheets else []) is None:
        return None
    for (at, cuts), read in zip(sheets, more, strict=True):
        # What was upright is nonsense now, and a short name would turn up in it by chance.
        found[at].append(read.surely().move_words(partial(_locate_stacked, cuts)))
    return found


def _locate_stacked(cuts: Sequence[Cut], word: Word) -> Word:
    """A word that was read on ``stacked`` cuts, at its place on their page."""
    tops = list(accumulate((cut.picture.height + _MARGIN for cut in cuts[:-1]), initial=_MARGIN))
    at = max(bisect_right(tops, (word.box[1] + word.box[3]) / 2) - 1, 0)
    return cuts[at].place(cuts[at].picture, -_MARGIN, -tops[at]).locate(word)


def _other_ways(picture: Image.Image, stretch: Stretch) -> list[Cut]:
    """A stretch that is in doubt, or runs down the page, turned so that it may read."""
    left, top, right, bottom = stretch.box
    down = bottom - top > right - left
    if len(stretch.text) < _LEAST_TURNED or (not down and stretch.sure >= _SURE_OF_STRETCH):
        return []
    around = (max(left - _EDGE, 0), max(top - _EDGE, 0))
    cut = Cut(picture).crop(
        (*around, min(right + _EDGE, picture.width), min(bottom + _EDGE, picture.height))
    )
    return [cut.rotate(degrees) for degrees in ((90, 270) if down else (180,))]


def _may_lie_askew(read: Read) -> bool:
    few = read.letters < FEW
    return read.letters < _TOO_FEW or not read.is_sure(_SURE_OF_FEW if few else SURE)


def _has_ink(picture: Image.Image) -> bool:
    extrema = picture.getextrema()
    darkest, lightest = extrema
    return not isinstance(darkest, float | int) or lightest - darkest > _INK  # type: ignore[operator]


def _ask(
    pictures: Sequence[Image.Image], engine: str, dpi: int, layout: str = _AS_PAGE
) -> list[Read] | None:
    """What is read on each picture; the same pixels are read once."""
    wanted = [_portable(picture) for picture in pictures]
    different = {page: at for at, page in enumerate(dict.fromkeys(wanted))}
    found = _answer(list(different), engine, dpi, layout)
    return None if found is None else [found[different[page]] for page in wanted]


def _answer(pages: Sequence[bytes], engine: str, dpi: int, layout: str) -> list[Read] | None:
    if engine == MODELS:
        return _ask_models(pages, layout)
    if library := libtesseract.loaded.get(engine):
        tables = [library.read_table(page, dpi, int(layout), _SECONDS) for page in pages]
        found = _by_page(b"\n".join([b"", *tables]).decode("utf-8", "replace"))
        return found if len(found) == len(pages) else None
    handles = [_in_memory(page) for page in pages]
    try:
        listed = "".join(f"/proc/self/fd/{handle}\n" for handle in handles).encode()
        handles.append(_in_memory(listed))
        done = subprocess.run(  # noqa: S603 - fixed arguments, the pictures go in by descriptor
            [
                engine,
                f"/proc/self/fd/{handles[-1]}",
                "-",
                "--dpi",
                str(dpi),
                "--psm",
                layout,
                "tsv",
            ],
            stdin=subprocess.DEVNULL,
            capture_output=True,
            timeout=_SECONDS * len(pages),
            env=_ONE_THREAD,
            pass_fds=handles,
            check=False,
        )
    except subprocess.TimeoutExpired:
        return None
    except OSError as error:
        raise _stopped() from error
    finally:
        for handle in handles:
            os.close(handle)
    if done.returncode in _FROM_OUTSIDE:
        raise _stopped()
    found = _by_page(done.stdout.decode("utf-8", "replace"))
    return found if done.returncode == 0 and len(found) == len(pages) else None


def _ask_models(pages: Sequence[bytes], layout: str) -> list[Read] | None:
    found = []
    for page in pages:
        try:
            lines = model_client.read_picture(page, one_line=layout == _AS_LINES)
        except OSError as error:
            raise _stopped() from error
        if isinstance(lines, int):
            if lines in _FROM_OUTSIDE:
                raise _stopped()
            return None
        found.append(read := Read())
        for line in lines:
            read.lines.append([])
            for text, sure, box, way in line:
                read.add_word(Word(text, tuple(box), way=tuple(way)), sure)
    return found


def _stopped() -> Unavailable:
    return Unavailable(
        "engine-stopped", "Text recognition could not start or was stopped from outside. Try again."
    )


def _by_page(table: str) -> list[Read]:
    found: list[Read] = []
    for line in table.split("\n")[1:]:
        row = line.split("\t")
        if len(row) != _COLUMNS:
            continue
        if row[0] == _PAGE:
            found.append(Read())
        found[-1].add(row[0], row[-2], row[-1], row[-6:-2])
    return found


def _portable(picture: Image.Image) -> bytes:
    grey = picture if picture.mode == "L" else picture.convert("L")
    return b"P5 %d %d 255\n" % grey.size + grey.tobytes()


def _in_memory(data: bytes) -> int:
    handle = create_memfd("page")
    with os.fdopen(os.dup(handle), "wb") as file:
        file.write(data)
    return handle
