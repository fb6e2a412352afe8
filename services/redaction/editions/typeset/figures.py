"""The pictures that stand in a typeset copy, each in front of its note.

The typesetter gets no pixels, which it would hold decoded. It sets one dot for each picture, whose
colour is the picture's position in the list, and the dots are exchanged in its file.
"""

import io
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from services.redaction.domain.spans import Replacement
from services.redaction.editions.pdfs.encode import EncodedImage
from services.redaction.editions.pdfs.objects import PdfObjects

if TYPE_CHECKING:
    import pikepdf


@dataclass(frozen=True, slots=True)
class Figure:
    """A picture as a JPEG in colour, its size on the page in points, and the notes for it."""

    notes: Sequence[Replacement]
    size: tuple[float, float]
    image: EncodedImage = field(repr=False)


def describe_figures(figures: Sequence[Figure]) -> dict[str, list[float]]:
    """For the template: by the words of its note, each figure's position, width and height."""
    return {one.notes[0].text: [at, *one.size] for at, one in enumerate(figures)}


def insert_figures(
    typeset: bytes, figures: Sequence[Figure], change: Callable[[pikepdf.Pdf], None] | None = None
) -> bytes:
    """A file of the typesetter's with the pictures in place of their dots, after any ``change``."""
    if not figures and not change:
        return typeset
    from pikepdf import Name, Pdf, Stream  # noqa: PLC0415 - slow to load, and seldom needed

    from services.redaction.editions.pdfs.copying import Copy  # noqa: PLC0415

    out = io.BytesIO()
    file = PdfObjects(out)
    with Pdf.open(io.BytesIO(typeset)) as pdf:
        if change:
            change(pdf)
        for dot in pdf.objects:
            if isinstance(dot, Stream) and dot.get("/Subtype") == Name.Image:
                image = figures[int.from_bytes(dot.read_bytes())].image
                dot.write(image.data, filter=Name.DCTDecode)
                dot.Width, dot.Height = image.width, image.height
        copy = Copy(pdf, file)
        root, about = copy.wanted(pdf.Root), copy.wanted(pdf.trailer.Info)
        copy.write()
        ids = " ".join(f"<{bytes(one).hex()}>" for one in pdf.trailer.ID.as_list())
    file.finish(f"/Root {root} 0 R /Info {about} 0 R /ID [{ids}]")
    return out.getvalue()
