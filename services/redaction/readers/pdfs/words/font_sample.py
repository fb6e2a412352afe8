"""Whether the fonts of a page draw the letters they name, asked of a few words only.

Recognition costs by the word, and a page repeats a few dozen glyphs. The sample can only confirm:
whatever it leaves in doubt is decided on the whole page.
"""

from collections.abc import Mapping, Sequence

from PIL import Image

from services.redaction.readers.base.lines import Box, RawWord
from services.redaction.readers.recognition.ocr import GreyImage, recognise

DPI = 200
_SPREAD = 8  # words from all over the page: a file may also say what a whole passage stands for
_READ, _VOUCHED = 0.9, 0.7
_WIDTH, _GAP, _EDGE = 500.0, 8.0, 1.0  # points
_TALLEST = 72.0
_MOST_WORDS = 120
_PAPER = 255

Glyphs = frozenset[tuple[int, str]]


def letters_of(word: RawWord) -> str:
    """A word as it is compared with what was recognised."""
    return "".join(filter(str.isalnum, word.text)).casefold()


def confirms(
    words: Sequence[RawWord], font_of: Mapping[int, int], page: GreyImage, dpi: float
) -> bool:
    """Whether a sample with every letter of every font in these words reads as the text says.

    Nine in ten of it must, and those must hold all the glyphs of most words. ``font_of`` gives the
    font of each text object.
    """
    glyphs = [_glyphs(word, font_of) for word in words]
    legible = {at: glyphs[at] for at, word in enumerate(words) if _is_legible(word)}
    chosen = _sample(legible) if legible else []
    if not chosen:
        return False
    sheet, _ = _sheet([words[at] for at in chosen], page.picture(), dpi / 72)
    seen = set(map(letters_of, recognise(sheet, dpi) or ()))
    read = [at for at in chosen if letters_of(words[at]) in seen]
    true = frozenset[tuple[int, str]]().union(*(glyphs[at] for at in read))
    said = set(map(letters_of, words))
    vouched = {letters_of(word) for word, own in zip(words, glyphs, strict=True) if own <= true}
    return len(read) >= _READ * len(chosen) and len(vouched) >= _VOUCHED * len(said)


def recognise_each(words: Sequence[RawWord], page: GreyImage, dpi: float) -> list[str]:
    """What the pixels say in the place of each word; empty where nothing was read."""
    fitting = [word for word in words if _fits(word)]
    if not fitting:
        return [""] * len(words)
    scale = dpi / 72
    sheet, boxes = _sheet(fitting, page.picture(), scale)
    found = recognise(sheet, dpi) or ()
    middles = [(w.text, scale * (w.x0 + w.x1) / 2, scale * (w.y0 + w.y1) / 2) for w in found]
    places = (boxes.get(id(word), (0, 0, 0, 0)) for word in words)
    return [
        "".join([text for text, x, y in middles if left < x < right and top < y < bottom])
        for left, top, right, bottom in places
    ]


def _glyphs(word: RawWord, font_of: Mapping[int, int]) -> Glyphs:
    fonts = {font_of[item] for item in word.items} or {0}
    return frozenset((font, letter) for font in fonts for letter in word.text if letter.isalnum())


def _sample(glyphs: Mapping[int, Glyphs]) -> list[int]:
    """Places of words that hold every glyph between them; none when that takes too many."""
    places = list(glyphs)
    chosen = sorted({places[(2 * at + 1) * len(places) // (2 * _SPREAD)] for at in range(_SPREAD)})
    lacking = {own: at for at, own in glyphs.items()}
    have = frozenset[tuple[int, str]]().union(*(glyphs[at] for at in chosen))
    while lacking := {own - have: at for own, at in lacking.items() if not own <= have}:
        if len(chosen) == _MOST_WORDS:
            return []
        have = max(lacking, key=len)
        chosen.append(lacking[have])
    return chosen


def _is_legible(word: RawWord) -> bool:
    """Whether the engine knows its letters, and it fits on a line of the sample."""
    return _fits(word) and letters_of(word).isascii()


def _fits(word: RawWord) -> bool:
    return word.x1 - word.x0 <= _WIDTH and word.y1 - word.y0 <= _TALLEST


def _sheet(
    words: Sequence[RawWord], page: Image.Image, scale: float
) -> tuple[GreyImage, dict[int, Box]]:
    """The words cut from the page and set in lines of one height; their boxes, by identity."""
    gap, width = round(_GAP * scale), round(_WIDTH * scale)
    cuts = []
    for word in words:
        edges = (word.x0 - _EDGE, word.y0, word.x1 + _EDGE, word.y1)
        left, top, right, bottom = (round(edge * scale) for edge in edges)
        cuts.append((round(word.y1 - word.y0), page.crop((left, top, right, bottom)), id(word)))
    placed, x, y, before = [], width, 0, (0, 0)
    boxes: dict[int, Box] = {}
    for size, cut, which in sorted(cuts, key=lambda one: one[0]):
        if size != before[0] or x + cut.width > width:
            x, y = 0, y + before[1] + gap
        placed.append((cut, (x + gap, y)))
        boxes[which] = (x + gap, y, x + gap + cut.width, y + cut.height)
        x, before = x + cut.width + gap, (size, cut.height)
    sheet = Image.new("L", (width + 3 * gap, y + before[1] + gap), _PAPER)
    for cut, corner in placed:
        sheet.paste(cut, corner)
    return GreyImage.of(sheet), boxes
