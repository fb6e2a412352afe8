"""The positive control: plants a made-up value everywhere the verifier claims to look.

Runs inside every verification, through the same code. If one kind of place stays silent, the
verifier is broken and no report is given. The OCR engine is tested by whoever used it.
"""

import json
from collections.abc import Callable, Iterable, Iterator, Sequence

from PIL import Image

from services.redaction.proof import planting
from services.redaction.proof.pages.evidence import Changes
from services.redaction.proof.pages.sharing import cut_sheet
from services.redaction.proof.pages.staying_words import StayingWords, paint_mask
from services.redaction.proof.recognition.ocr import DPI, ocr_views, read_astray, text_views
from services.redaction.proof.recognition.placed_words import PageReading, Word
from services.redaction.proof.registered.matcher import Matcher
from services.redaction.proof.registered.needles import derive
from services.redaction.proof.registered.register import read_values
from services.redaction.proof.registered.search import View, search
from services.redaction.proof.views.looking import look
from services.redaction.proof.views.parts import Found
from services.redaction.proof.views.pdf_pages import by_others
from shared.domain.errors import Corrupt

_RAW = frozenset(
    {
        "file-name", "file/raw:ascii", "file/raw:utf16", "file/raw:hex", "file/raw:base64",
        "file/raw:escaped",
    }
)  # fmt: skip
_EXPECTED: dict[str, tuple[Callable[[], bytes], frozenset[str]]] = {
    "unknown": (planting.plain_bytes, _RAW),
    "text": (
        planting.mail,
        frozenset({"file/text", "file/markup", "file/markup-attributes", "file/mail-header",
                   "file/mail-name", "file/mail-part/text"}),
    ),
    "zip": (
        planting.archive,
        frozenset({"file/zip-name", "file/zip-comment", "file/zip-part/markup",
                   "file/zip-part/zip-part/text"}),
    ),
    "image": (planting.picture_with_metadata, frozenset({"file/image-metadata"})),
    "pdf": (
        planting.pdf,
        frozenset({"file/pdf-info", "file/pdf-xmp:ascii", "file/pdf-annotation",
                   "file/pdf-outline", "file/pdf-attachment/text", "file/pdf-stream",
                   "file/pdf-stream:mapped", "file/pdf-font-map", "file/pdf-text-1",
                   "file/pdf-text-2", "file/pdf-object"}),
    ),
}  # fmt: skip


def run_control(
    kinds: Iterable[str],
    engine: str | None,
    *,
    others: bool = False,
    shared: bool = False,
    astray: bool = False,
) -> None:
    """Plants and looks, for every kind of file that was verified and for bytes of any kind.

    ``others``: the further extractors were asked about some page, so they are tested as well.
    ``shared``: pages were compared with their source, so a page of which the evidence leaves out
    the name is compared as well, with a source that has it and with one that is blank.
    ``astray``: pages were searched for writing that is turned or pale, so some is planted.

    Raises:
        Corrupt: ``verifier-control-failed`` with the kind and the number of silent places.
    """
    needles = _make_needles()
    for kind in sorted({"unknown", *kinds} & set(_EXPECTED)):
        make, expected = _EXPECTED[kind]
        name = f"{planting.NAME}.bin" if kind == "unknown" else "control.bin"
        _require(kind, expected - _places(look(name, make()), needles))
    if others:
        settled = frozenset({"file/pdf-text-3", "file/pdf-text-4"})
        _require("others", settled - _places(by_others(planting.pdf(), "file", None), needles))
    if engine is not None and set(kinds) & {"pdf", "image"}:
        shown = planting.picture_of_the_name()
        cuts = [cut_sheet(shown, blank=blank) for blank in (False, True)] if shared else []
        sheets = ocr_views(planting.sheets_with(shown, cuts), "image", engine)
        seen = {view.page for view in _hits(sheets, needles)}
        _require("ocr", frozenset(range(1, len(cuts) + 2)) - seen)
        if astray:
            _astray(engine, needles)


def require_read_in_place(words: Sequence[Word]) -> None:
    """Raise Corrupt unless the words of ``page_to_read`` have the name in each of its places."""
    needles, size = _make_needles(), planting.PLACES[-1][2:]
    # No mask reaches a word that was placed off the page, so it would count in every place.
    words = [word for word in words if _has_middle_within(word, size)]
    silent = set()
    for at, place in enumerate(planting.PLACES):
        mask = paint_mask(size, ([(0, 0, *size)], True), ([place], False))
        if not _places(StayingWords(words, mask, doubtful=False).list_views(1), needles):
            silent.add(at)
    _require("ocr-source", frozenset(silent))


def _has_middle_within(word: Word, size: tuple[int, int]) -> bool:
    left, top, right, bottom = word.box
    return 0 <= (left + right) / 2 < size[0] and 0 <= (top + bottom) / 2 < size[1]


def run_pixel_control() -> None:
    """Plants each way in which a page can be other than claimed; no engine is needed.

    Raises:
        Corrupt: ``verifier-control-failed``.
    """
    from services.redaction.proof.pages import page_proof, pixel_check  # noqa: PLC0415 - loads OpenCV

    source, word = planting.strip_with_name()
    left, top, right, bottom = box = word.box
    reading = PageReading("control", "", source.size, (word,))
    blank, needles = Image.new("L", source.size, 255), _make_needles()
    half, beside = ((left + right) // 2, top, right, bottom), (0, 0, left, bottom)
    short = source.copy()
    short.paste(255, half)
    planted = {
        pixel_check.NOT_OPAQUE: (Image.blend(blank, source, 0.03), Changes((box,), (255,))),
        pixel_check.LOST: (blank, Changes((half,), (255,))),
        page_proof.HIDDEN_INK: (source, Changes((box,), (255,), written=((box, "[X]"),))),
        "fragment": (short, Changes((half,), (255,))),
        "value": (source, Changes((box, beside), (255, 255), moves=((box, box),))),
    }
    silent = set()
    for reason, (shown, changes) in planted.items():
        expected = pixel_check.ExpectedPage(source, changes)
        found = expected.find_faults(shown)
        for one in page_proof.PageProof(needles).check_words(1, shown, expected, changes, reading):
            found |= (
                {"value" for _ in _hits([one], needles)} if isinstance(one, View) else {one.reason}
            )
        silent |= {reason} - found
    _require("pixels", frozenset(silent))


def _make_needles() -> Matcher:
    return Matcher(derive(read_values(json.dumps(planting.REGISTER), None)))


def _astray(engine: str, needles: Matcher) -> None:
    views = text_views(read_astray(planting.page_astray(), engine, DPI) or [], 1)
    seen = {needle.form for view in views for needle in search(needles, view)}
    _require("ocr-astray", frozenset(planting.NAME.lower().split()) - seen)


def _places(found: Iterable[Found], needles: Matcher) -> set[str]:
    return {view.place for view in _hits(found, needles)}


def _hits(found: Iterable[Found], needles: Matcher) -> Iterator[View]:
    for view in found:
        if isinstance(view, View) and next(search(needles, view), None) is not None:
            yield view


def _require(kind: str, silent: frozenset[str] | frozenset[int]) -> None:
    if silent:
        raise Corrupt(
            "verifier-control-failed",
            "The verifier did not find the value planted to test it: no result can be trusted.",
            kind=kind,
            silent=len(silent),
        )
