"""Whether new ink on a page says what it is claimed to say, without text recognition.

The text is drawn again in the installed typefaces and compared piece by piece. Ink that no drawing
matches must be read by an engine; if it is ink that a cover was to hide, it is a finding anyway.
"""

import hashlib
from collections.abc import Iterator
from functools import cache, lru_cache
from pathlib import Path

import cv2
import numpy as np
from PIL import Image, ImageDraw, ImageFont

from services.redaction.proof.memo import Memo
from services.redaction.proof.pages.evidence import Changes
from services.redaction.proof.pages.pixel_check import ExpectedPage, Grey, cut_out
from services.redaction.proof.recognition.morphology import Box

_FACES = Path(__file__).resolve().parents[4] / "shared" / "font_files" / "faces"
_EM = 48  # pixels at which a text is drawn before it is fitted to the ink
_LEAST_CONTRAST = 24  # levels
_INKED = 0.35  # of the deepest ink
_STRETCH = 1.3  # by which the ink may be wider or narrower than the drawing, at the same height
_SLACK = 3  # pixels by which a letter may stand elsewhere: typesetters kern differently
_AS_DRAWN, _AS_SOURCE = 0.8, 0.85  # correlations
_SOFT = 0.8  # pixels of blur, which evens out where within a pixel a stroke begins
_REMEMBERED = 20_000  # boxes of one source: in a JPEG no two are the same


class WrittenCheck:
    """Checks the written boxes of one file; the typeface that matched last is tried first.

    The same text with the same pixels is compared once, with a ``memo`` once for all recipients.
    """

    def __init__(self, memo: Memo | None = None) -> None:
        self._memo = memo or Memo()
        self._faces = sorted(_FACES.glob("*.ttf"), key=lambda path: "italic" in path.name)

    def is_as_claimed(self, shown: Grey, expected: ExpectedPage, box: Box, text: str) -> bool:
        """Whether a box has no new ink, or that of the text and no other."""
        own, memo = cut_out(shown, box), self._memo
        claim = ascii((text, own.shape)).encode()
        pixels = own.tobytes() + cut_out(expected.pixels, box).tobytes()
        key = f"word:{hashlib.sha256(claim + pixels).hexdigest()}"
        if key in memo.new or key in memo.earlier:
            return True
        matches = self._match_drawing(_find_new_ink(shown, expected, box), text)
        if matches and len(memo.new) + len(memo.earlier) < _REMEMBERED:
            memo.put(key, ())
        return matches

    def _match_drawing(self, ink: Grey | None, text: str) -> bool:
        if ink is None:
            return True
        for face in self._faces:
            drawing = _draw(text, face)
            if drawing is not None and _is_alike(ink, drawing):
                self._faces.remove(face)
                self._faces.insert(0, face)
                return True
        return False

    def list_proved(
        self, shown: Image.Image, source: Image.Image, changes: Changes
    ) -> list[tuple[Box, str]]:
        """What was written on a blank ground and is as claimed: no engine need read it."""
        try:
            expected = ExpectedPage(source, changes)
        except ValueError:  # the claims do not fit the page, so all of its new ink is read
            return []
        pixels = np.asarray(shown)
        return [
            (box, text)
            for box, text in changes.written
            if not np.ptp(cut_out(expected.pixels, box))
            and self.is_as_claimed(pixels, expected, box, text)
        ]


def is_hidden_ink(shown: Grey, expected: ExpectedPage, box: Box) -> bool:
    """Whether some letters' worth of a box's new ink is the source's, from under any cover."""
    ink = _find_new_ink(shown, expected, box)
    if ink is None:
        return False
    pieces = [piece for _, piece in _split(_soften(ink), 3) if piece.shape[1] >= 2 * piece.shape[0]]
    for cover in expected.list_covered() if pieces else ():
        source = cut_out(expected.source, cover)
        depth = cv2.absdiff(source, np.full_like(source, int(np.median(source))))
        hidden = _soften(_pad(depth, 3 * len(ink), len(ink)))
        if depth.max() >= _LEAST_CONTRAST and any(
            _correlate(piece, hidden) >= _AS_SOURCE for piece in pieces
        ):
            return True
    return False


def _find_new_ink(shown: Grey, expected: ExpectedPage, box: Box) -> Grey | None:
    """How deep the ink is that the page has and the expected one has not, cut close."""
    own, before = cut_out(shown, box), cut_out(expected.pixels, box)
    ground = np.full_like(own, int(np.median(own)))
    depth = cv2.min(cv2.absdiff(own, ground), cv2.absdiff(own, before))
    return _cut_close(depth) if depth.max() >= _LEAST_CONTRAST else None


def _cut_close(depth: Grey) -> Grey:
    left, top, wide, high = cv2.boundingRect((depth > _INKED * depth.max()).view(np.uint8))
    return depth[top : top + high, left : left + wide]


def _is_alike(ink: Grey, drawing: Grey) -> bool:
    high, wide = ink.shape
    # A height may be a pixel out, which matters in small print.
    heights = [wide * len(drawing) / drawing.shape[1] * by for by in (1 / _STRETCH, _STRETCH)]
    if not heights[0] - 1 <= high <= heights[1] + 1:
        return False
    fitted = cv2.resize(drawing, (wide, high), interpolation=cv2.INTER_AREA)
    drawn = _pad(_soften(fitted), _SLACK, 1)
    return all(
        _correlate(piece, drawn[:, left : left + piece.shape[1] + 2 * _SLACK]) >= _AS_DRAWN
        for left, piece in _split(_soften(ink), 2)
    )


def _split(ink: Grey, times: int) -> Iterator[tuple[int, Grey]]:
    """Pieces that are so many times as wide as high, each with its left edge."""
    high, wide = ink.shape
    step = min(times * high, wide)
    for left in (*range(0, wide - step, step), wide - step):
        yield left, ink[:, left : left + step]


def _pad(ink: Grey, across: int, down: int) -> Grey:
    return cv2.copyMakeBorder(ink, down, down, across, across, cv2.BORDER_CONSTANT, value=(0,))


def _soften(ink: Grey) -> Grey:
    return np.asarray(cv2.GaussianBlur(_pad(ink, 1, 1), (0, 0), _SOFT), np.uint8)


def _correlate(piece: Grey, among: Grey) -> float:
    return float(cv2.matchTemplate(among, piece, cv2.TM_CCOEFF_NORMED).max())


@lru_cache(maxsize=2048)
def _draw(text: str, face: Path) -> Grey | None:
    font = _open_font(face)
    left, top, right, bottom = map(int, font.getbbox(text))
    picture = Image.new("L", (right - left + 1, bottom - top + 1))
    ImageDraw.Draw(picture).text((-left, -top), text, 255, font)
    return _cut_close(np.asarray(picture)) if picture.getbbox() else None


@cache
def _open_font(face: Path) -> ImageFont.FreeTypeFont:
    return ImageFont.truetype(face, _EM, layout_engine=ImageFont.Layout.BASIC)
