"""Tables as a reader hands them over, and as a copy has them."""

from services.redaction.detectors.cells.rows import with_cells
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.reading.model import Block, BlockKind, Reading
from services.redaction.domain.recipients.policy import replacements
from services.redaction.editions.apply import apply_replacements
from shared.domain.copies.audience import Audience
from tests.builders.detectors.case_register import EMPTY
from tests.builders.detectors.detecting import detection
from tests.builders.detectors.model_guesses import drop_known_guesses


def reading_of(*parts):
    """A reading of rows (lists) and other blocks (kind and text); each of those ends a table."""
    text, blocks, table = "", [], 0
    for part in parts:
        start = at = len(text)
        if isinstance(part, tuple):
            table += 1
            blocks.append(Block(part[0], start, start + len(part[1])))
            text += part[1] + "\n"
            continue
        cells = []
        for cell in part:
            cells.append((at, at + len(cell)))
            at += len(cell) + 1
        blocks.append(Block(BlockKind.ROW, start, at - 1, cells=tuple(cells), table=table))
        text += "\t".join(part) + "\n"
    return Reading("xlsx", text[:-1], tuple(blocks))


def shown(*parts, register=EMPTY, audience="REVIEWER"):
    """The cells of each block as an edition has them."""
    reading = reading_of(*parts)
    spans = drop_known_guesses(reading.text, detection()(with_cells(reading), register))
    made = replacements(reading.text, spans, Audience.parse(audience), register, Labeller())
    return [
        ["".join(piece.text for piece in cell) for cell in block.cells]
        for block in apply_replacements(reading, made)
    ]
