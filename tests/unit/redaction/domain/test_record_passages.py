"""A record is cut into what a person would take together. The texts are model-written."""

import pytest

from services.redaction.domain.passages.record_passages import PassageKind, split_passages
from services.redaction.domain.passages.secret_part import list_secret_ranges
from services.redaction.domain.passages.selections import EVERYTHING, FileChoices, list_unchosen
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Block, BlockKind, Page, PageSource, Reading

_KINDS = {"#": BlockKind.HEADING, "*": BlockKind.LIST_ITEM, "@": BlockKind.PART}
NOTE = ["Date\t4 March 2024", "Recorded by\tAnn Lee", "Notes\tThe caller hears shouting at night."]


def _read(*lines, pages=()):
    """A reading from lines. "#" opens a heading, "*" an item and "@" a part; tabs make a row.

    ``pages`` are the numbers of the lines with which printed pages begin.
    """
    text, blocks, table = "", [], -1
    for line in lines:
        sign = line[0] if line[0] in _KINDS else ""
        words = line.lstrip(sign)
        start = len(text)
        text += f"{words}\n"
        if "\t" not in words:
            kind = _KINDS.get(sign, BlockKind.PARAGRAPH)
            blocks.append(Block(kind, start, len(text) - 1, len(line) - len(words)))
            continue
        table += not (blocks and blocks[-1].cells)
        cells, cell_start = [], start
        for cell in words.split("\t"):
            cells.append((cell_start, cell_start + len(cell)))
            cell_start += len(cell) + 1
        blocks.append(
            Block(BlockKind.ROW, start, len(text) - 1, 0, tuple(cells), table, sign == "#")
        )
    starts = [blocks[number].start for number in pages]
    printed = [
        Page(number, 595, 842, start, end - 1, PageSource.TEXT, [(start, start + 1, 0, 0, 9, 9, 0)])
        for number, (start, end) in enumerate(
            zip(starts, [*starts[1:], len(text)], strict=False), 1
        )
    ]
    return Reading("docx", text[:-1], tuple(blocks), tuple(printed))


def _count_blocks(reading):
    return [len(passage.blocks) for passage in split_passages(reading)]


@pytest.mark.parametrize(
    ("lines", "sizes"),
    [
        (["She came.", "He left."], [1, 1]),
        (["She came to the", "clinic on time.", "He left."], [2, 1]),
        (["Tilly said:", "*He shouts.", "*He hits.", "She went home."], [3, 1]),
        (["Tilly said:", "He shouts at night.", "She went home."], [2, 1]),
        (["#Findings", "*It rained.", "*It snowed.", "**Heavily.", "*It froze."], [1, 1, 2, 1]),
        (["The report follows.", "*First finding.", "*Second finding."], [1, 1, 1]),
        ([*NOTE, *NOTE], [3, 3]),
        (["Name\tTilly", "School\tMoorside"], [1, 1]),
        (["4 March 2024\tVisit", "5 March 2024\tCall"], [1, 1]),
        (["4 March 2024, home visit", "Author: Ann Lee", "She was out.", "It rained."], [3, 1]),
        (["Log of 4 March 2024", "10:15 A call came.", "10:20 A car left."], [1, 1, 1]),
        (["10:15 A call came.\n10:20 A car left\nin a hurry."], [1, 1]),
        (["[picture, part 1]", "Bruising to her arm", "She went home."], [2, 1]),
        (["[picture, part 1]", "She went home. It rained."], [1, 1]),
    ],
)
def test_blocks_that_belong_together_are_one_passage(lines, sizes):
    """A lead-in with its list, a note with its date and author, a picture with its caption."""
    assert _count_blocks(_read(*lines)) == sizes


def test_a_paragraph_goes_on_over_a_page_break_and_past_the_footer():
    """One that ends on its page does not."""
    lines = ["Tilly said that at night", "Page 1", "he comes in.", "Page 2", "It rained.", "Page 3"]
    assert _count_blocks(_read(*lines, pages=(0, 2, 4))) == [2, 1, 1, 1, 1]


def test_a_heading_with_nothing_under_it_is_chosen_like_any_passage():
    """It could never be shown otherwise."""
    kinds = [passage.kind for passage in split_passages(_read("#Visits", "She came.", "#The end"))]
    assert kinds == [PassageKind.HEADING, PassageKind.BODY, PassageKind.BODY]


def _write_copy(reading, shown, left_out=(), withheld=()):
    def cover(several):
        return Covered((at := reading.text.index(words), at + len(words)) for words in several)

    choices = FileChoices(cover(shown), cover(left_out))
    unchosen = list_unchosen(reading.text, split_passages(reading), choices, cover(withheld))
    if unchosen == [EVERYTHING]:
        return None
    kept = Covered(unchosen).list_gaps(0, len(reading.text))
    return " ".join(word for start, end in kept for word in reading.text[start:end].split())


def test_a_heading_is_shown_only_with_something_under_it():
    """So is a table's heading row and a part's name. She can still leave a heading out."""
    reading = _read(
        "#Health", "##HIV", "Tablets.", "##Teeth", "Fillings.", "#Day\tWhat", "Monday\tDentist",
        "@Comment", "Ask him.",
    )  # fmt: skip
    assert _write_copy(reading, ["Fillings."]) == "Health Teeth Fillings."
    assert _write_copy(reading, ["Dentist"]) == "Health Teeth Day What Dentist"
    assert _write_copy(reading, ["Ask him."]) == "Comment Ask him."
    assert _write_copy(reading, ["Tablets."], left_out=["HIV"]) == "Health Tablets."
    assert _write_copy(reading, ["HIV"]) is None
    assert _write_copy(reading, ["Tablets."], withheld=["Tablets."]) is None


def test_a_notes_frame_is_no_part_of_its_secret_unless_it_has_a_detail():
    """Field names, dates and authors stand in every other note too."""
    reading = _read(*NOTE)
    [note] = split_passages(reading)

    def read_secret(details):
        return [reading.text[slice(*at)] for at in list_secret_ranges(reading.text, note, details)]

    name = reading.text.index("Ann Lee")
    assert read_secret(Covered(())) == ["The caller hears shouting at night."]
    assert read_secret(Covered([(name, name + 3)]))[0].startswith("Ann Lee")
