"""Parts of the proof of a copy: the words that it must have, and writing that is not level."""

import re
from collections.abc import Iterator, Mapping, Sequence

from PIL import Image

from services.redaction.domain.papers.publications import Paper
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.spans import Replacement
from services.redaction.editions.papers.outline import Role
from services.redaction.engine.proving.paper_wording import RIGHT_TO_LEFT, _cut_blocks, _list_blocks
from services.redaction.proof.recognition.rotated_and_faint import find_astray
from services.redaction.proof.typeset.wording import _list_lost_words


def cuts_astray(page: Image.Image) -> Iterator[Image.Image]:
    """Every piece of such writing, dark on white and level; it may be upside down."""
    return (cut.picture for cut in find_astray(page))


_OTHER_SCRIPT = re.compile("[^\0-\u024f\u2000-\u206f]+")


def list_wording(reading: Reading, written: Sequence[Replacement], paper: Paper) -> list[str]:
    """The stretches in Latin letters that the copy must have somewhere, for ``list_missing``."""
    shown = _cut_blocks(reading, written, _list_blocks(reading, written, paper))
    stretches = (
        stretch.text
        for block in shown
        if block.role is not Role.DESCRIPTION
        and not RIGHT_TO_LEFT.search(reading.text, block.block.start, block.block.end)
        for stretch in block.stretches
        if stretch.kind != "note"
    )
    parts = (part for stretch in stretches for part in _OTHER_SCRIPT.split(stretch))
    return sorted({part for part in parts if part.strip()})


def lacks_words(expected: Mapping[str, int], said: Mapping[int, Sequence[str]]) -> bool:
    """``said`` are each page's texts, by any extractor. Words may be broken or run together."""
    return bool(_list_lost_words(expected, said))
