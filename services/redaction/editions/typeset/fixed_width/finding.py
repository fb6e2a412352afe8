"""Finds the lines of plain text that depend on fixed-width columns, and keeps those columns.

Such lines are set in letters of one width. Nothing here needs to know what a table's cells are:
words that stood under each other still do (``columns``). All other lines stay prose.
"""

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import count, groupby, pairwise, takewhile

from services.redaction.domain.reading.formatting import ParagraphStyle
from services.redaction.domain.reading.model import Block, BlockKind, Reading
from services.redaction.domain.spans import Replacement
from services.redaction.editions.apply import EditedBlock
from services.redaction.editions.typeset.fixed_width.columns import Layout, find_edges, lay_out
from services.redaction.editions.typeset.fixed_width.lines import Line, Phrase, Source, Word
from shared.domain.file_types.tab_stops import is_typed_to_stops

LIST_NUMBER = re.compile(r"\W|\(?\w{1,4}[.)]|[\d.]+")
_MAY_HAVE_GAP = re.compile(r"[ \xa0]{2}|[\t|\u2502\u2551]|--|==")
_SPACES = re.compile(r"[ \xa0]{3}|\t ")
_WIDE = 3  # spaces, which no typist puts between sentences
_WIDEST_IN_PROSE = 4  # spaces between the words of a justified line
_ENOUGH_LINES = 3  # that share a place, for it to be no accident
_FARTHEST = 600  # letters before a column
_SAMPLE = 50  # lines that show where a table's columns are
_MOST_BETWEEN, _FEW_WORDS = 2, 6  # lines without a gap inside a table, and the words of a title
_NO_LAYOUT = Layout((), (0,))


@dataclass(frozen=True, slots=True)
class FixedLine(EditedBlock):
    """A line in fixed-width type, and where its cells stand."""

    layout: Layout = _NO_LAYOUT


def with_fixed_lines(
    reading: Reading, replacements: Sequence[Replacement]
) -> tuple[Reading, dict[int, Layout]]:
    """Return the reading with a row for each such line, and each row's layout by its start."""
    if reading.pages or not _MAY_HAVE_GAP.search(reading.text):
        return reading, {}
    source, styles = Source(reading, replacements), dict(reading.formatting.paragraphs)
    numbers = count(max((block.table for block in reading.blocks), default=0) + 1)
    blocks: list[Block] = []
    layouts: dict[int, Layout] = {}
    for margin, paragraphs in groupby(reading.blocks, lambda b: _find_margin(b, reading, styles)):
        if margin is None:
            blocks += paragraphs
            continue
        lines: list[Line] = []
        for paragraph in paragraphs:
            lead = styles.get(paragraph.start, ParagraphStyle()).lead
            lines += source.list_lines(paragraph, lead)
        done = 0
        for table in _list_tables(lines):
            blocks += _join_prose(lines[done : table.start])
            done, number = table.stop, next(numbers)
            shown = lines[table.start : table.stop]
            for line, layout in zip(shown, lay_out(shown), strict=True):
                cells = tuple((cell.start, cell.end) for cell in layout.cells)
                row = Block(BlockKind.ROW, line.start, line.end, line.block.level, cells, number)
                blocks.append(row)
                layouts[line.start] = layout
        blocks += _join_prose(lines[done:])
    return (replace(reading, blocks=tuple(blocks)) if layouts else reading), layouts


def with_layouts(
    reading: Reading, layouts: Mapping[int, Layout], blocks: Sequence[EditedBlock]
) -> Iterator[EditedBlock]:
    """Yield the edited blocks of that reading, with each of those rows as a ``FixedLine``."""
    for block, edited in zip(reading.blocks, blocks, strict=True):
        if block.start in layouts:
            layout = layouts[block.start]
            yield FixedLine(edited.kind, edited.cells, edited.level, edited.table, layout=layout)
        else:
            yield edited


def _find_margin(
    block: Block, reading: Reading, styles: Mapping[int, ParagraphStyle]
) -> tuple[int, int] | None:
    """Return the quoting depth and indent of a paragraph of plain text, or None for any other."""
    if block.kind is not BlockKind.PARAGRAPH:
        return None
    style = styles.get(block.start, ParagraphStyle())
    text = reading.text[block.start : block.end]
    # Word's tabs go to stops of their own, also in a typewriter's face.
    is_typewritten = style.face == "cousine" and "\t" not in style.lead + text
    if (style.face and not is_typewritten) or style.align or "[picture" in text:
        return None
    return block.level, style.indent


def _join_prose(lines: Sequence[Line]) -> Iterator[Block]:
    for block, grouped in groupby(lines, lambda line: line.block):
        own = list(grouped)
        yield replace(block, start=own[0].start, end=own[-1].end)


def _list_tables(lines: Sequence[Line]) -> Iterator[range]:
    """Yield the numbers of each run of lines that depends on its columns."""
    done = first = 0
    while first < len(lines):
        if not _has_gap(lines[first]):
            first += 1
            continue
        top = _find_top(lines, first, done)
        end = _find_end(lines, top, first)
        table = lines[top:end]
        if _has_columns(table) and not _is_counted_by_tabs(table):
            yield range(top, end)
            done = end
        first = end


def _has_gap(line: Line) -> bool:
    """Return whether a line is a rule, or has words that white space may have put in a column."""
    if not _MAY_HAVE_GAP.search(line.lead + line.source.text[line.start : line.end]):
        return False
    placed = [] if _is_withheld(line) else _list_placed(line)
    return line.is_rule or (bool(placed) and placed[-1][0].left < _FARTHEST)


def _list_placed(line: Line) -> list[Phrase]:
    """Return the phrases after a gap. An indent counts as one only before a tick."""
    phrases = line.phrases
    is_indented_tick = bool(phrases) and phrases[0][0].left > 0 and _is_lone_tick(phrases[0])
    return phrases if is_indented_tick else phrases[1:]


def _is_lone_tick(phrase: Phrase) -> bool:
    return len(phrase) == 1 and phrase[0].is_tick


def _is_withheld(line: Line) -> bool:
    return not line.is_rule and all(word.is_withheld for word in line.words)


def _find_top(lines: Sequence[Line], first: int, limit: int) -> int:
    """Return the first line of a table, whose headings and full rows may have no gap."""
    following = lines[first : first + _SAMPLE]
    rows = list(takewhile(_has_gap, (line for line in following if not _is_withheld(line))))
    if lines[first].is_rule and lines[first].words and first > limit:
        first -= 1  # a rule with a part for each column underlines the headings
        rows.insert(0, lines[first])
    top, paragraphs = first, 0
    for index in reversed(range(limit, first)):
        line = lines[index]
        paragraphs += line.block is not lines[index + 1].block
        if _is_withheld(line):
            continue
        if paragraphs and _is_sentence(line):
            break
        if _is_in_columns(line, rows) or _may_be_headings(line, rows):
            top, paragraphs = index, 0
            rows = [line, *rows[:_SAMPLE]]
            continue
        # A row may end before the later columns, with the headings further up.
        is_short = not any(_find_over(phrase, line) for phrase in _list_all_placed(rows))
        if not is_short or paragraphs > _MOST_BETWEEN or top - index > _SAMPLE:
            break
    return top


def _list_all_placed(rows: Sequence[Line]) -> list[Phrase]:
    return [phrase for row in rows if not row.is_rule for phrase in _list_placed(row)]


def _is_in_columns(line: Line, rows: Sequence[Line]) -> bool:
    """Return whether a line has a word in a column of the rows, and none across two."""
    edges = _find_inner_edges(rows)
    has_entry = any(word.left in edges or word.is_tick for word in line.words)
    return has_entry and not _crosses(line, edges)


def _find_inner_edges(rows: Sequence[Line]) -> list[int]:
    margin = min((row.words[0].left for row in rows if row.words), default=0)
    return [edge for edge in find_edges(rows) if edge > margin]


def _crosses(line: Line, edges: Sequence[int]) -> bool:
    words = [word for word in line.words if not word.is_withheld]
    return any(word.left < edge < word.right for word in words for edge in edges)


def _may_be_headings(line: Line, rows: Sequence[Line]) -> bool:
    """Return whether a line's words may head what stands in the rows, centred or to the right.

    In doubt they do: a title in the wrong type is harmless, and a mark without its heading is not.
    """
    if len(rows) > 1 and rows[1].is_rule and not rows[0].is_rule:
        return False  # the rows have their headings
    placed, first_placed = _list_all_placed(rows), _list_placed(rows[0])
    has_tick = any(map(_is_lone_tick, first_placed))
    if has_tick or not all(_find_over(phrase, rows[0]) for phrase in placed):
        return any(_find_over(phrase, line) for phrase in placed) and not _is_sentence(line)
    # The first row has words in every column, so it may be the headings itself.
    for phrase in first_placed or placed:
        if not (_is_aligned(phrase, line) or all(_is_aligned([word], line) for word in phrase)):
            return False
    is_long_sentence = len(line.words) > _FEW_WORDS and line.words[0].said.istitle()
    return bool(placed) and not (_is_sentence(line) or (is_long_sentence and _is_small(line)))


def _is_sentence(line: Line) -> bool:
    return _is_small(line) and line.words[-1].said.endswith((".", ":", ","))


def _is_small(line: Line) -> bool:
    """Return whether most of a line's words have no capital letter."""
    return 2 * sum(word.said.islower() for word in line.words) > len(line.words)


def _find_over(phrase: Phrase, line: Line) -> list[Word]:
    left, right = phrase[0].left, phrase[-1].right
    return [word for word in line.words if word.left < right and left < word.right]


def _is_aligned(phrase: Phrase, line: Line) -> bool:
    """Return whether a line's words share an end or a middle with the phrase, or hold it."""
    over = _find_over(phrase, line)
    if not over:
        return False
    before, after = phrase[0].left - over[0].left, over[-1].right - phrase[-1].right
    is_nested = len(over) == 1 and (before > 0) == (after > 0)
    return is_nested or 0 in {before, after} or abs(before - after) <= 1


def _find_end(lines: Sequence[Line], top: int, first: int) -> int:
    """Return the number of the first line after a table."""
    end = first + 1
    rows = list(lines[top:end][:_SAMPLE])
    passed = 0
    for index in range(first + 1, len(lines)):
        line = lines[index]
        begins_paragraph = line.start == line.block.start
        if begins_paragraph and _begins_other_table(lines[index : index + _SAMPLE], rows):
            break
        if _is_withheld(line):
            continue  # how many lines a passage took decides nothing
        if _has_gap(line) or _goes_on(line, rows):
            end, passed = index + 1, 0
            if len(rows) < _SAMPLE:
                rows.append(line)
            continue
        # The rows after a subheading or a remark still belong under the table's headings.
        passed += 1
        if passed > _MOST_BETWEEN or (begins_paragraph and len(line.words) > _FEW_WORDS):
            break
    return end


def _goes_on(line: Line, rows: Sequence[Line]) -> bool:
    """Return whether a line without a gap is a full or short row, or the rest of a wrapped cell."""
    is_in_paragraph = line.start > line.block.start
    if is_in_paragraph and (line.words[0].left > 0 or not _crosses(line, _find_inner_edges(rows))):
        return True
    return _is_in_columns(line, rows) and (is_in_paragraph or not _is_sentence(line))


def _begins_other_table(lines: Sequence[Line], rows: Sequence[Line]) -> bool:
    """Return whether most lines of the paragraph that begins here run across the rows' columns."""
    own = [line for line in lines if line.block is lines[0].block and not _is_withheld(line)]
    if len(own) <= 1:
        return False
    edges = _find_inner_edges(rows)
    return 2 * sum(_crosses(line, edges) for line in own) > len(own)


def _has_columns(lines: Sequence[Line]) -> bool:
    """Return whether something after a gap shares its place with another line."""
    shown = [line for line in lines if line.words and not _is_withheld(line)]
    if len(shown) <= 1:
        return False
    if any(line.is_rule for line in shown):  # with several parts, since it has words
        return True
    lefts = Counter(phrase[0].left for line in shown for phrase in line.phrases)
    rights = Counter(phrase[-1].right for line in shown for phrase in line.phrases)
    word_lefts = Counter(word.left for line in shown for word in line.words)
    edges = set(find_edges(shown))
    for line in shown:
        is_prose = len(line.words) > _FEW_WORDS and _is_small(line)
        for phrase, gap in _list_gaps(line):
            left, right = phrase[0].left, phrase[-1].right
            if is_prose and gap <= _WIDEST_IN_PROSE:
                # Spaces that were slips, or that justify a line, meet in a few lines by accident.
                is_shared = lefts[left] >= max(_ENOUGH_LINES, len(shown) / 2) and left in edges
            elif gap >= _WIDE:
                is_headed = line is not shown[0] and _is_aligned(phrase, shown[0])
                is_shared = lefts[left] > 1 or rights[right] > 1 or is_headed
            else:
                is_usual = word_lefts[left] >= _ENOUGH_LINES or lefts[left] == len(shown)
                is_shared = is_usual and left in edges
            if is_shared or _is_lone_tick(phrase):
                return True
    return False


def _list_gaps(line: Line) -> Iterator[tuple[Phrase, int]]:
    """Yield each phrase that more than a space may have put in a column, with their number."""
    first = line.phrases[0]
    if _is_lone_tick(first) and first[0].left >= _WIDE:
        yield first, first[0].left
    for before, phrase in pairwise(line.phrases):
        gap = phrase[0].left - before[-1].right
        is_led_in = before is first and _is_lead_in(first) and not _is_lone_tick(phrase)
        if gap > 1 and not is_led_in:
            yield phrase, gap


def _is_lead_in(phrase: Phrase) -> bool:
    """Return whether it is the number of a list's entry or a field's name, which heads nothing."""
    is_number = len(phrase) == 1 and not phrase[0].is_changed and not phrase[0].is_bar
    return phrase[-1].said.endswith(":") or (is_number and _is_list_number(phrase[0].said))


def _is_list_number(said: str) -> bool:
    return bool(LIST_NUMBER.fullmatch(said)) and not said.isdecimal()


def _is_counted_by_tabs(lines: Sequence[Line]) -> bool:
    """Return whether tabs alone part the cells, as in rows that were pasted from a sheet.

    The number of tabs may then say more than the place does, so ``tabbed_lines`` decides.
    """
    parted = [line for line in lines if _has_gap(line) and not line.is_rule]
    spaced = [line for line in parted if "\t" not in line.lead + line.said]
    mixed = [line for line in parted if _SPACES.search(line.said.rstrip())]
    has_spaced_tick = any(_is_lone_tick(p) for line in mixed for p in _list_placed(line))
    if spaced or has_spaced_tick or 2 * len(mixed) > len(parted):
        return False
    # A row of one cell would end the table there, and part the later rows from their headings.
    has_short_row = any(len(line.phrases) == 1 for line in lines)
    if has_short_row and is_typed_to_stops([line.lead + line.said for line in lines]):
        return False
    has_tabless_headings = "\t" not in lines[0].lead + lines[0].said
    return not (has_tabless_headings and _is_in_columns(lines[0], parted))
