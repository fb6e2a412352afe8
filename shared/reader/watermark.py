"""The reader's name, drawn into the pixels of a page so that a saved picture carries it."""

from PIL import Image, ImageDraw, ImageFont

from shared.text.folding import fold

_ANGLE = 30
_STRENGTH = 44  # of 255: legible, and the text under it too
_GREY = (80, 90, 95)
_ROWS = 4


def watermarked(picture: Image.Image, words: str) -> Image.Image:
    """The picture with the words across it. The font has ASCII only, so accents are dropped."""
    text = fold(words).text.encode("ascii", "replace").decode()
    font = ImageFont.load_default(max(12, picture.width // 30))
    line = Image.new("L", font.getbbox(text)[2:])  # type: ignore[arg-type]
    ImageDraw.Draw(line).text((0, 0), text, fill=_STRENGTH, font=font)
    mask = line.rotate(_ANGLE, Image.Resampling.BICUBIC, expand=True)
    marked = picture.convert("RGB")
    for row in range(_ROWS):
        left = max(0, marked.width - mask.width) * (1 + 4 * (row % 2)) // 6
        top = (marked.height - mask.height) * (2 * row + 1) // (2 * _ROWS)
        marked.paste(_GREY, (left, top), mask)
    return marked
