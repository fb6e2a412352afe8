"""Says which words of a passage become the secret when an officer marks it. No I/O here.

A secret is sought in the whole case. A note's field names, date and author stand in many other
notes, which would be withheld or asked about for them. So they are left out, but are no secret.
"""

from services.redaction.domain.passages.record_passages import RecordPassage
from services.redaction.domain.ranges import Covered
from shared.text.sentences import split_sentences
from shared.text.words import LETTER_WORD

Range = tuple[int, int]

_FEWEST_WORDS = 4  # fewer stand elsewhere by chance


def list_secret_ranges(text: str, passage: RecordPassage, details: Covered) -> list[Range]:
    """Return a passage's words without the cells at either end that only frame them.

    A cell with one of the ``details``, such as a caller's name or an address, is no such cell.
    """
    cells = [cell for block in passage.blocks for cell in block.cells]
    pieces = [
        piece for block in passage.blocks for piece in block.cells or [(block.start, block.end)]
    ]
    telling = [
        piece
        for piece in pieces
        if piece not in cells or details.touches(*piece) or _is_running_text(text, piece)
    ]
    if not telling:
        return passage.text_ranges
    return Covered(passage.text_ranges).list_within(telling[0][0], telling[-1][1])


def _is_running_text(text: str, cell: Range) -> bool:
    """Return whether a cell has a sentence, and not only a field's name or a short value."""
    sentences = split_sentences(text, *cell)
    return any(len(LETTER_WORD.findall(text, *place)) >= _FEWEST_WORDS for place in sentences)
