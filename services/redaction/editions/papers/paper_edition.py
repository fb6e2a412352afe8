"""One of the partnership's own papers, typeset as a publication.

It has the guarantees of a text edition, and no notices: names read as words, and what a
publication rightly drops is told to the people who approve it (``list_left_out``).
"""

import json
from collections.abc import Collection, Sequence
from dataclasses import dataclass

from services.redaction.domain.papers.publications import Opening, Paper
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.spans import Replacement
from services.redaction.editions.papers.content import (
    NO_DIAGRAM,
    NO_PICTURE,
    NOTES,
    Edits,
    PaperContent,
    find_captions,
)
from services.redaction.editions.papers.outline import ORNAMENT, Role, make_outline
from services.redaction.editions.papers.template import PAPER_TEMPLATE
from services.redaction.editions.typeset.content import Node
from services.redaction.editions.typeset.figures import Figure, insert_figures
from services.redaction.editions.typeset.text_edition import (
    STANDARDS,
    describe_scripts,
    list_losses,
)
from shared.pdf.glyphs import drawable
from shared.pdf.typesetting import typeset_pdf

LONGEST_PAPER = 600_000  # characters, about 200 pages: a paper is typeset all at once
_CONTENTS, _LOGO = "Contents", "Logo"
_LEAST_LISTED, _BELOW_TITLE, _MOST_LISTED = 3, 14, 76  # headings
_LOGO_SIZE = (260, 130)  # points at most
_OF_WARNINGS = {"tracked-changes": "what tracked changes delete"}


@dataclass(frozen=True, slots=True)
class Pictures:
    """The figures of an edition, and the publisher's logo."""

    figures: Sequence[Figure] = ()
    logo: Figure | None = None


def build_paper(
    reading: Reading,
    written: Sequence[Replacement],
    paper: Paper,
    *,
    names: Collection[str] = (),
    kept: Sequence[tuple[int, int]] = (),
    pictures: Pictures | None = None,
    notes: Sequence[str] = (),
    marking: str = "",
) -> bytes:
    """The paper with labels in place, of which ``names`` lose their brackets.

    ``kept`` are ranges that a person decided to leave, which are not repeated in the file's
    properties. ``notes`` end the text. Without ``pictures`` their notes stand for them.
    A ``marking`` stands at the foot of every page.

    Raises:
        Invalid: ``replacements-invalid``, or ``text-not-typesettable`` when the typesetter refuses.
    """
    figures = list(pictures.figures) if pictures else []
    by_note = {one.notes[0].text: at for at, one in enumerate(figures)}
    outline = make_outline(reading, paper, written)
    content = PaperContent(reading, outline, Edits(written, names, by_note if pictures else None))
    described = find_captions(content.body) | {k: v for k, v in content.descriptions.items() if v}
    shown = {
        note: [at, *figures[at].size, described.get(note, "Picture")]
        for note, at in by_note.items()
    }
    cover, logo = _complete_cover(content, paper), ""
    if cover[0]["k"] == "picture" and _is_logo(figures[by_note[cover[0]["note"]]]):
        logo = cover.pop(0)["note"]
    elif pictures and pictures.logo:
        logo, figures = _LOGO, [*figures, pictures.logo]
        shown[logo] = [len(figures) - 1, *pictures.logo.size, _LOGO]
    stays = Covered(kept)
    is_kept = any(stays.touches(b.start, b.end) for b, role in outline.blocks if role is Role.TITLE)
    has_cover = paper.opening is Opening.COVER or content.has_cover
    depth, count = _plan_contents(content.body)
    had_contents = outline.had_contents or (has_cover and count >= _LEAST_LISTED)
    layout = {
        "title": drawable(" ".join(content.title.split()) * (not is_kept) or paper.title)[0],
        "part": "" if paper.opening is Opening.LETTER else paper.title,
        "publisher": drawable(paper.publisher.name)[0],
        "logo": logo,
        "marking": marking,
        "language": paper.language,
        "cover": cover,
        "has-cover": has_cover,
        "contents": _CONTENTS * had_contents,
        "depth": depth,
        "contents-apart": content.has_cover or count > _BELOW_TITLE,
        "numbered": content.is_numbered,
        "items": _join_captions(content.body),
        "footnotes": content.footnotes,
        "pictures": shown,
        "closing": [*list_losses(reading, undrawn=bool(content.scripts)), *notes],
    }
    data = json.dumps(layout, ensure_ascii=False)
    data = json.dumps(layout | describe_scripts([data]), ensure_ascii=False)
    made = typeset_pdf(PAPER_TEMPLATE, data, STANDARDS)
    from services.redaction.editions.papers.tags import remove_links  # noqa: PLC0415 - loads qpdf

    return insert_figures(made, figures, remove_links)


def list_own_words(paper: Paper) -> list[str]:
    """All that the layout may say of its own accord."""
    fixed = [_CONTENTS, NOTES, NO_PICTURE, NO_DIAGRAM, _LOGO, "Picture", "Diagram"]
    return [paper.title, paper.publisher.name, paper.author, paper.date, *fixed]


def list_left_out(reading: Reading, written: Sequence[Replacement], paper: Paper) -> list[str]:
    """In words, what the source shows and this edition does not, besides what is taken out."""
    outline = make_outline(reading, paper, written)
    body = (reading.text[one.start : one.end] for one, role in outline.blocks if role is Role.BODY)
    marked = any(ORNAMENT.search(words) or "[picture left out" in words for words in body)
    return [
        *outline.left_out,
        *(words for code, words in _OF_WARNINGS.items() if code in reading.warnings),
        *["pictures and shapes that cannot be copied: brackets mark their places"] * marked,
        *["the original's page numbers, which its text still cites"] * outline.cites_pages,
    ]


def _complete_cover(content: PaperContent, paper: Paper) -> list[Node]:
    """The author's own lines. Only a paper without a cover is given an author and a date."""
    cover = list(content.cover)
    if not any(one["k"] == "title" for one in cover):
        first = next((at for at, one in enumerate(cover) if one["k"] != "picture"), len(cover))
        cover.insert(first, {"k": "title", "c": paper.title})
    lines = () if content.has_cover else filter(None, (paper.author, paper.date))
    return [*cover, *({"k": "line", "c": one} for one in lines)]


def _join_captions(body: Sequence[Node]) -> list[Node]:
    """A table with a page of its own takes the caption and the headings above it along."""
    joined: list[Node] = []
    for node in body:
        above: list[Node] = []
        while node["k"] == "table" and node["sheet"] and joined and _leads_table(joined):
            above.insert(0, joined.pop())
        joined.append({**node, "above": above} if above else node)
    return joined


def _leads_table(before: Sequence[Node]) -> bool:
    *earlier, last = (one["k"] for one in before[-2:])
    return last == "heading" or (last == "caption" and not {"picture", "diagram"} & {*earlier})


def _is_logo(figure: Figure) -> bool:
    return all(side <= most for side, most in zip(figure.size, _LOGO_SIZE, strict=True))


def _plan_contents(body: Sequence[Node]) -> tuple[int, int]:
    """How deep the contents go, and how many headings they then list."""
    levels = [one["level"] for one in body if one["k"] == "heading"]
    depth = 2 if levels.count(1) + levels.count(2) <= _MOST_LISTED else 1
    return depth, sum(level <= depth for level in levels)
