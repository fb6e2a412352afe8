"""Whether a picture that is small enough for a logo says something, as a screenshot does."""

from hashlib import sha256
from io import BytesIO

from PIL import Image, ImageOps

from services.redaction.readers.base.pictures_inside import FORMATS, UNREADABLE, measure_picture
from services.redaction.readers.recognition import ocr

_FEWEST_WORDS = 3  # most logos have a name of one or two
_NARROWEST, _LOWEST = 60, 10  # dots in which so many can be read
_SIDE, _MARGIN = 800, 16  # dots
_MOST_DOTS = 40_000_000
_MOST_READ = 100  # of one file


class WordFinder:
    """Recognises each of one file's small pictures once."""

    def __init__(self) -> None:
        self._known: dict[bytes, bool] = {}

    def holds_words(self, data: bytes) -> bool:
        """Whether it has a few words of print or handwriting; False if it cannot be read."""
        wide, high = measure_picture(data)
        if wide < _NARROWEST or high < _LOWEST or wide * high > _MOST_DOTS:
            return False
        key = sha256(data).digest()
        if key not in self._known and len(self._known) < _MOST_READ:
            self._known[key] = _count_words(data) >= _FEWEST_WORDS
        return self._known.get(key, False)


def _count_words(data: bytes) -> int:
    try:
        picture = Image.open(BytesIO(data), formats=FORMATS).convert("RGBA")
    except UNREADABLE:
        return 0
    paper = Image.new("L", picture.size, "white")
    paper.paste(picture.convert("L"), mask=picture)
    paper.thumbnail((_SIDE, _SIDE))
    page = ocr.GreyImage.of(ImageOps.expand(paper, _MARGIN, "white"))
    return sum(any(map(str.isalnum, one.text)) for one in ocr.recognise(page, ocr.DPI) or ())
