"""A record's genograms and ecomaps in its copy. Lines tell kinship, so none is shown in part."""

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.formatting import DrawnShape
from services.redaction.domain.reading.model import BlockKind, Reading
from services.redaction.domain.reading.reader_notes import list_diagrams
from services.redaction.domain.spans import Replacement
from services.redaction.editions.apply import EditedBlock, Piece, is_withheld

NO_DIAGRAM = "[Diagram not shown]"


@dataclass(frozen=True, slots=True)
class DiagramBlock(EditedBlock):
    """Shapes, and the blocks ``inside`` each."""

    shapes: Sequence[DrawnShape] = ()
    inside: Sequence[Sequence[EditedBlock]] = ()


def list_left_out(
    reading: Reading, written: Sequence[Replacement]
) -> Iterator[Sequence[DrawnShape]]:
    """The diagrams of which anything is withheld."""
    withheld = Covered((one.start, one.end) for one in written if is_withheld(one))
    for (start, end), shapes in list_diagrams(reading):
        if withheld.touches(start, max([end, *(one.end for one in shapes)])):
            yield shapes


def with_diagrams(
    reading: Reading, written: Sequence[Replacement], blocks: Sequence[EditedBlock]
) -> list[EditedBlock]:
    """As many blocks: each diagram, or what is said instead, takes the place of its first box."""
    made, starts = list(blocks), [one.start for one in reading.blocks]
    left_out = list(list_left_out(reading, written))
    for _, shapes in list_diagrams(reading):
        boxes = [range(bisect_left(starts, s.start), bisect_left(starts, s.end)) for s in shapes]
        places = sorted(at for box in boxes for at in box)
        if all(blocks[at].empty for at in places):
            continue
        nothing = EditedBlock(BlockKind.PARAGRAPH, ((),))
        for at in places:
            made[at] = nothing
        pieces = tuple(piece for at in places for cell in blocks[at].cells for piece in cell)
        if shapes in left_out:
            marks = {p: None for p in pieces if p.label and is_withheld(Replacement(0, 0, p.text))}
            made[places[0]] = replace(nothing, cells=((Piece(NO_DIAGRAM, label=True), *marks),))
        else:
            inside = [[blocks[at] for at in box] for box in boxes]
            made[places[0]] = DiagramBlock(nothing.kind, (pieces,), shapes=shapes, inside=inside)
    return made
