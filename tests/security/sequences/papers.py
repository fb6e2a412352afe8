"""The files that agencies send, as the model describes them, and how their marks are found again."""

import io
import re
from collections.abc import Callable
from dataclasses import replace
from email.message import EmailMessage
from functools import cache
from random import Random

import pypdfium2
from PIL import Image

from tests.builders import files
from tests.security.sequences.model import CHILD, NEIGHBOURS, File, Passage

CHILD_NAME = "Tilly Doyle"
_NAMES = {CHILD: CHILD_NAME, "edith": "Edith Crabtree", "harold": "Harold Pickering"}
COLOURS = {"red": (210, 30, 30), "green": (30, 190, 30)}
TOPICS = tuple(COLOURS)
"""Documents on one topic share its photograph and its passages."""
_SIDE = 256  # dots of noise that make a picture too large to be an ornament
_NOUNS = (
    "kettle window garden blanket ladder basket curtain pillow bucket carpet drawer mirror saucepan "
    "doorway cupboard staircase towel lamp shelf fence bottle jacket bicycle pencil folder table "
    "oven sofa hallway ceiling radiator wardrobe cushion plate spoon gate path hedge shed porch "
    "slipper scarf glove puzzle crayon rattle biscuit apple carrot sandwich teapot napkin tray "
    "button sponge mattress doormat envelope calendar clock torch battery umbrella suitcase"
).split()
_PICTURE = (
    "<w:r><w:drawing><wp:inline><a:graphic><a:graphicData><a:blip r:embed='rId1'/>"
    "</a:graphicData></a:graphic></wp:inline></w:drawing></w:r>"
)


def _describe_photo(_name: str, topic: str) -> File:
    return File("png", ((Passage(topic),),))


def _describe_note(name: str, topic: str) -> File:
    return File("txt", ((Passage(f"{name}1"), Passage(f"{topic}1"), Passage(CHILD)),))


def _describe_word(name: str, topic: str) -> File:
    pictured = Passage(f"{name}2", _describe_photo(name, topic))
    return File("docx", ((Passage(f"{name}1"), pictured, Passage(f"{topic}1")),))


def _describe_email(name: str, topic: str) -> File:
    return replace(_describe_word(name, topic), kind="eml")


def _describe_forward(name: str, topic: str) -> File:
    return File("eml", ((Passage(f"{name}1"),),), (_describe_word(f"{topic}-file", topic),))


def _describe_bundle(name: str, topic: str) -> File:
    """Four pages, of which the second is a letter that every bundle on the topic has."""
    own = [(Passage(f"{name}{page}"), Passage(f"{name}{page + 3}")) for page in (1, 2, 3)]
    return File("pdf", (own[0], (Passage(f"{topic}1"), Passage(f"{topic}2")), *own[1:]))


def _describe_letter(name: str, topic: str) -> File:
    """It names the neighbours in words of its own, and the child as all letters on the topic do."""
    named = (Passage(one, wording=name) for one in NEIGHBOURS)
    return File("txt", ((Passage(f"{name}1"), *named, Passage(CHILD, wording=topic)),))


KINDS: dict[str, Callable[[str, str], File]] = {
    "note": _describe_note,
    "photo": _describe_photo,
    "word": _describe_word,
    "email": _describe_email,
    "forward": _describe_forward,
    "bundle": _describe_bundle,
    "letter": _describe_letter,
}
"""By kind, the file of a document with a name on a topic. ``A2`` is a passage of document A."""


def correct_file(file: File, name: str) -> File:
    """The next version: other words in the first passage, or the same photograph."""
    if file.kind == "png":
        return file
    return replace(file, pages=((Passage(f"{name}1"), *file.pages[0][1:]), *file.pages[1:]))


_MARK_OF: dict[str, str] = {word: mark for mark in _NAMES for word in _NAMES[mark].lower().split()}


def spell(mark: str) -> str:
    """The marked word, which is in no dictionary and like no other."""
    if mark in _NAMES:
        return _NAMES[mark]
    word = _invent_word(mark)
    assert _MARK_OF.setdefault(word, mark) == mark
    return word


def spell_end(mark: str) -> str:
    """The last word of a mark's passage, which stands nowhere else."""
    return _invent_word(f"end of {mark}")


def _invent_word(seed: str) -> str:
    random = Random(seed)
    return "".join(random.choice("bdfgklmnprtvz") + random.choice("aeiou") for _ in range(5))


def _write_halves(passage: Passage) -> tuple[str, str]:
    nouns = Random(passage.mark + passage.wording).sample(_NOUNS, 18)
    return (
        f"The {spell(passage.mark)} was by the {' '.join(nouns[:9])}",
        f"and the {' '.join(nouns[9:])} near the {spell_end(passage.mark)}.",
    )


def _write_passages(file: File, picture: str = " ") -> list[str]:
    return [(picture if one.picture else " ").join(_write_halves(one)) for one in file.passages]


def _write_png(file: File) -> bytes:
    colour, noise = COLOURS[file.passages[0].mark], Random(1).randbytes(_SIDE * _SIDE)
    dots = bytes(part + shade % 32 for shade in noise for part in colour)
    out = io.BytesIO()
    Image.frombytes("RGB", (_SIDE, _SIDE), dots).save(out, "PNG")
    return out.getvalue()


def _write_docx(file: File) -> bytes:
    inside = f" </w:t></w:r>{_PICTURE}<w:r><w:t xml:space='preserve'> "
    [picture] = (one.picture for one in file.passages if one.picture)
    parts = {"media/image1.png": ("image", write_file(picture))}
    return files.docx("".join(map(files.paragraph, _write_passages(file, inside))), parts)


def _write_eml(file: File) -> bytes:
    message = EmailMessage()
    message["Subject"] = "Records"
    message["From"], message["To"] = "office@school.example", "office@council.example"
    paragraphs = _write_passages(file, " <img src='cid:picture'> ")
    message.set_content("".join(f"<p>{one}</p>" for one in paragraphs), subtype="html")
    for picture in filter(None, (one.picture for one in file.passages)):
        message.add_related(write_file(picture), "image", "png", cid="<picture>")
    for one in file.attached:
        name = f"records.{one.kind}"
        message.add_attachment(write_file(one), "application", "octet-stream", filename=name)
    return message.as_bytes()


def _write_pdf(file: File) -> bytes:
    lines = [[half for one in page for half in _write_halves(one)] for page in file.pages]
    return files.pdf_text(lines, size=9)


_WRITERS: dict[str, Callable[[File], bytes]] = {
    "txt": lambda file: "\n\n".join(_write_passages(file)).encode(),
    "png": _write_png,
    "docx": _write_docx,
    "eml": _write_eml,
    "pdf": _write_pdf,
}


@cache
def write_file(file: File) -> bytes:
    """Its bytes, the same every time."""
    return _WRITERS[file.kind](file)


def find_in_text(text: str) -> frozenset[str]:
    """The marks whose words a text holds."""
    return frozenset(_MARK_OF[one] for one in re.findall(r"\w+", text.lower()) if one in _MARK_OF)


def find_in_picture(image: Image.Image) -> frozenset[str]:
    """The photographs of which a page shows any patch."""
    counted = image.convert("RGB").resize((24, 24), Image.Resampling.BOX).getcolors(24 * 24)
    return frozenset(
        mark
        for mark, colour in COLOURS.items()
        for _, dot in counted
        if all(abs(one - other) < 50 for one, other in zip(dot, colour, strict=True))
    )


@cache
def find_in_pdf(data: bytes) -> frozenset[str]:
    """The marks in a copy: words in its text, and photographs on its pages as drawn."""
    found: frozenset[str] = frozenset()
    with pypdfium2.PdfDocument(data) as document:
        for page in document:
            found |= find_in_text(page.get_textpage().get_text_bounded())
            found |= find_in_picture(page.render(scale=0.1).to_pil())
    return found


def is_quoted(passage: Passage, text: str) -> bool:
    """Whether a text has the words that follow the passage's mark."""
    return " ".join(_write_halves(passage)[0].split()[-9:-6]) in text
