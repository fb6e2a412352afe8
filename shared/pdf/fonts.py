"""The fonts that ``make assets`` installs. None is opened until a text needs it."""

from functools import cache, lru_cache
from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from PIL.ImageFont import FreeTypeFont

FONT_FILES = Path(__file__).parents[1] / "font_files"

# Character classes, valid in Python's and the typesetter's regular expressions.
ARABIC = "\u0600-\u06ff\u0750-\u077f\u08a0-\u08ff"
SHAPED = f"{ARABIC}\u0900-\u0e3e\u0e40-\u0e7f\u1200-\u139f"  # and South Asian, Thai, Ethiopic
CHINESE = "\u3001-\u9fff\uff01-\uff9f"  # with its punctuation, and Japanese kana


@lru_cache(maxsize=8192)
def find_script_font(character: str) -> str | None:
    """The family of the first installed script font that has a glyph for the character."""
    for font, missing in _open_script_fonts():
        if bytes(font.getmask(character)) != missing:
            return font.getname()[0]
    return None


@cache
def _open_script_fonts() -> list[tuple[FreeTypeFont, bytes]]:
    """Each font with what it draws for a character that it lacks."""
    from PIL import ImageFont  # noqa: PLC0415 - English text does not need it

    paths = sorted(FONT_FILES.glob("scripts/*.ttf"))
    fonts = [ImageFont.truetype(path, 16, layout_engine=ImageFont.Layout.BASIC) for path in paths]
    return [(font, bytes(font.getmask("\U0010ffff"))) for font in fonts]
