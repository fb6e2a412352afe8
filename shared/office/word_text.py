"""What a paragraph of a Word file shows, for everything in Lockgate that reads one.

Symbol fonts give their signs, form fields their answers, and other fields their results. Raised
text stays apart from its neighbours. Tracked insertions count as written and deletions as gone.
Hidden text is kept apart.
"""

import re
from collections.abc import Iterator
from functools import partial
from xml.etree.ElementTree import Element

from shared.office.colours import WHITE, Colour, is_black, is_signal
from shared.office.control_characters import clean
from shared.office.crossed_out import struck
from shared.office.formatting import Format, describe_runs, tag_run
from shared.office.superscripts import levelled, raised
from shared.office.symbol_fonts import TICKED, UNTICKED, in_font, settled, signs_of
from shared.office.word_colours import Palette, find_table_formats, read_colour, read_shading
from shared.office.word_styles import Styles, find_first, find_strike, is_on, read_size
from shared.office.xml_tree import WORD, value_of

DRAWING = "{http://schemas.openxmlformats.org/drawingml/2006/main}"
_MATH = "{http://schemas.openxmlformats.org/officeDocument/2006/math}"
_COMPATIBILITY = "{http://schemas.openxmlformats.org/markup-compatibility/2006}"

_PRIVATE_USE = range(0xE000, 0xF900)
_PRIVATE = 0xF000
_LIFTED = 6  # half points above the line
_ABOUT_USUAL, _LARGEST = range(90, 111), 1_000  # percent
_SURROGATES = 0xD800
_MOST_COLUMNS = 63  # of a table in Word

DELETED = frozenset(f"{WORD}{name}" for name in ("del", "moveFrom"))
SILENT = frozenset(
    f"{WORD}{name}"
    for name in ("pPr", "rPr", "tblPr", "tblGrid", "tcPr", "sdtPr", "sdtEndPr", "instrText",
                 "delText", "delInstrText", "fldData", "sectPr")
)  # fmt: skip
_LETTERS = {
    f"{WORD}tab": "\t",
    f"{WORD}ptab": "\t",
    f"{WORD}br": "\n",
    f"{WORD}cr": "\n",
    f"{WORD}noBreakHyphen": "\u2011",
    f"{WORD}softHyphen": "\u00ad",
    f"{_MATH}den": "/",
}
_FIELD_SIGNS = {"begin": "\x13", "separate": "\x14", "end": "\x15"}
"""Word's own signs for where a field's code begins, and where what it shows begins and ends."""
_SHOWN = re.compile("[^\x13-\x15]+")
_FIELD = re.compile("\x13[^\x13-\x15]*(?:\x14([^\x13-\x15]*))?\x15")
_DEEPEST_FIELD = 20


class TextReader:
    """The base of a reader of Word's blocks, which lays out what this one makes of paragraphs."""

    _shows_formatting = False  # if not, every highlight and red word is put into words

    def __init__(self, styles: Styles, theme: Palette) -> None:
        self._styles, self._theme = styles, theme
        self._around = Format()  # what the page, cell and paragraph give to a run
        self._style = ""
        self._boxes: list[Element] = []  # text boxes that were met
        self._hidden: list[str] = []  # the hidden text of each paragraph that has any

    def _meet_element(self, element: Element) -> str:  # noqa: ARG002 - for subclasses
        """What to write where an element of a paragraph begins, besides its own letters."""
        return ""

    def _end_run(self, run: Element, text: str, look: Format | None) -> str:  # noqa: ARG002
        """What to write after a run, which has this text; a hidden run has no ``look``."""
        return ""

    def _begin_page(self, root: Element) -> None:
        """Take in the colour of the page on which a part is shown."""
        paper = read_colour(root.find(f"{WORD}background"), self._theme, "color")
        self._around = Format(WHITE if is_black(paper) else None, paper or WHITE)

    def _read_text(self, paragraph: Element) -> str:
        """What a paragraph shows, with the signs of ``formatting``, for ``note_struck``."""
        hidden: list[str] = []
        outer = self._style, self._around
        self._style = value_of(paragraph.find(f"{WORD}pPr"), "pStyle")
        self._around = self._format_paragraph(paragraph, self._around)
        text = _shown("".join(self._pieces(paragraph, hidden)), styled=self._shows_formatting)
        self._style, self._around = outer
        if unseen := _shown("".join(hidden)).strip():
            self._hidden.append(unseen)
        return text

    def _format_cells(
        self, table: Element, row: Element, place: tuple[int, int]
    ) -> tuple[list[Format], dict[int, Colour]]:
        """What each cell of a row gives to its runs, and the fills that no style has set."""
        theme, cells = self._theme, list(find_below(row, f"{WORD}tc"))
        styles = self._styles.list_bases(value_of(table.find(f"{WORD}tblPr"), "tblStyle"))
        own = [read_shading(find_first([cell], "tcPr", "shd"), theme) for cell in cells]
        whole = read_shading(find_first([row], "tblPrEx", "shd"), theme)
        whole = whole or read_shading(find_first([table, *styles], "tblPr", "shd"), theme)
        headings = place[0] == 0 and place[1] > 1 and len(own) > 1 and all(own)
        looks = []
        for column, fill in enumerate(own):
            formats = list(find_table_formats(table, styles, place, (column, len(cells))))
            styled = read_shading(find_first(formats, "tcPr", "shd"), theme)
            ink = read_colour(find_first(formats, "rPr", "color"), theme) or self._around.ink
            if is_black(fill if headings else styled):
                ink = ink or WHITE  # by design: Word shows automatic text in white there
            looks.append(Format(ink, fill or styled or whole or self._around.ground))
        fills = {at: fill for at, fill in enumerate(own) if fill and not is_merged(cells[at])}
        return looks, fills

    def _format_paragraph(self, paragraph: Element, around: Format) -> Format:
        """What a paragraph gives to its runs."""
        own = read_shading(find_first([paragraph], "pPr", "shd"), self._theme)
        styled = read_shading(self._styles.setting(self._style, "shd", "pPr"), self._theme)
        heading = bool(self._styles.level(self._style))
        marked = own is not None and is_signal(own) and not heading
        return Format(
            ink=WHITE if heading and is_black(styled) else around.ink,
            ground=around.ground if marked else own or styled or around.ground,
            highlight=own if marked else None,
            styled=heading,
        )

    def _format_run(self, properties: Element | None) -> Format:
        around, theme = self._around, self._theme
        if properties is None and not self._style:
            return around
        setting = partial(self._setting, properties)
        own = read_colour(setting("highlight"), theme) or read_shading(setting("shd"), theme)
        size = 100 * read_size(setting("sz")) // self._styles.usual_size
        return around._replace(
            italic=is_on(setting("i")),
            size=100 if not size or size in _ABOUT_USUAL else min(size, _LARGEST),
            ink=read_colour(setting("color"), theme) or (None if own else around.ink),
            highlight=own or around.highlight,
            bold=is_on(setting("b")),
            underlined=is_on(setting("u")),
            boxed=is_on(setting("bdr")),
            styled=around.styled or "link" in value_of(properties, "rStyle").casefold(),
        )

    def _pieces(self, element: Element, hidden: list[str]) -> Iterator[str]:
        for child in list_children(element):
            if child.tag == f"{WORD}r":
                yield from self._run(child, hidden)
            elif child.tag == f"{WORD}txbxContent":
                self._boxes.append(child)
            elif child.tag == f"{WORD}p":
                yield self._read_text(child)
            else:
                yield self._meet_element(child) + _read_letters(child)
                if child.tag not in SILENT and child.tag not in DELETED:
                    yield from self._pieces(child, hidden)
                if child.tag == f"{WORD}fldChar":
                    yield _FIELD_SIGNS.get(child.get(f"{WORD}fldCharType", ""), "")

    def _run(self, run: Element, hidden: list[str]) -> Iterator[str]:
        text = "".join(self._pieces(run, hidden))
        properties = run.find(f"{WORD}rPr")
        if (fonts := self._setting(properties, "rFonts")) is not None:
            text = in_font(text, fonts.get(f"{WORD}ascii") or fonts.get(f"{WORD}hAnsi") or "")
        letters = text.strip("\x13\x14\x15")
        if self._is_hidden(properties):
            hidden.append(text)
            self._end_run(run, letters, None)
            return
        if hidden and hidden[-1] != " " and letters:
            hidden.append(" ")  # or two hidden names would become one word that nobody knows
        # The signs of a field stay outside: what lies between them may be left out.
        if self._is_raised(properties):
            text = _SHOWN.sub(lambda shown: raised(shown[0]), text)
        if self._is_struck(properties):
            text = _SHOWN.sub(lambda shown: struck(shown[0]), text)
        look = self._format_run(properties)
        yield _SHOWN.sub(lambda shown: self._tag_run(shown[0], look), text)
        yield self._end_run(run, letters, look)

    def _tag_run(self, text: str, look: Format) -> str:
        return tag_run(text, look)

    def _setting(self, properties: Element | None, name: str) -> Element | None:
        """A property of a run: its own, that of its style, or that of its paragraph's."""
        found = None if properties is None else properties.find(f"{WORD}{name}")
        if found is None and (style := value_of(properties, "rStyle")):
            found = self._styles.setting(style, name)
        return self._styles.setting(self._style, name) if found is None else found

    def _is_raised(self, properties: Element | None) -> bool:
        if properties is None:
            return False
        if own := value_of(properties, "vertAlign"):
            return own == "superscript"
        height = value_of(properties, "position")[:4]
        lifted = height.isdecimal() and int(height) >= _LIFTED
        return lifted or self._styles.raises(value_of(properties, "rStyle"))

    def _is_struck(self, properties: Element | None) -> bool:
        if properties is None:
            return self._styles.strikes(self._style)
        if (own := find_strike(properties)) is not None:
            return own
        return any(map(self._styles.strikes, (self._style, value_of(properties, "rStyle"))))

    def _is_hidden(self, properties: Element | None) -> bool:
        special = properties is not None and is_on(properties.find(f"{WORD}specVanish"))
        return special or is_on(self._setting(properties, "vanish"))


def _read_letters(element: Element) -> str:
    tag = element.tag
    if tag in {f"{WORD}t", f"{_MATH}t", f"{DRAWING}t"}:
        return element.text or ""
    if tag == f"{WORD}sym":
        return _symbol(element.get(f"{WORD}char", ""), element.get(f"{WORD}font", ""))
    if tag == f"{WORD}checkBox":
        return TICKED if _is_ticked(element) else UNTICKED
    return _chosen(element) if tag == f"{WORD}ddList" else _LETTERS.get(tag, "")


def _shown(text: str, *, styled: bool = False) -> str:
    """Text without what fields ask about: "M" in a field that writes "he" where M is merged in.

    Fields that go on in other paragraphs are left as they are, but for their signs.
    """
    for _ in range(min(text.count("\x15"), _DEEPEST_FIELD)):
        text = _FIELD.sub(r"\1", text)
    return describe_runs(levelled(settled(clean(text))), shown=styled)


def list_children(element: Element) -> Iterator[Element]:
    """Child elements, with only the first of several alternatives."""
    for child in element:
        if child.tag == f"{_COMPATIBILITY}AlternateContent":
            choice = child.find(f"{_COMPATIBILITY}Choice")
            if choice is None:
                choice = child.find(f"{_COMPATIBILITY}Fallback")
            if choice is not None:
                yield from list_children(choice)
        else:
            yield child


def find_below(element: Element, tag: str) -> Iterator[Element]:
    """Rows of a table or cells of a row, also through content controls, not through tables."""
    for child in list_children(element):
        if child.tag == tag:
            yield child
        elif child.tag not in SILENT and child.tag != f"{WORD}tbl":
            yield from find_below(child, tag)


def is_merged(cell: Element) -> bool:
    """Whether the cell above goes on in it."""
    merge = cell.find(f"{WORD}tcPr/{WORD}vMerge")
    return merge is not None and merge.get(f"{WORD}val") != "restart"


def is_deleted_row(row: Element) -> bool:
    """Whether a tracked change takes a row out of its table."""
    return row.find(f"{WORD}trPr/{WORD}del") is not None


def count_places(properties: Element | None, name: str, otherwise: int) -> int:
    """How many places of a table's grid a property speaks of."""
    said = value_of(properties, name)
    return min(int(said[:9]), _MOST_COLUMNS) if said.isdecimal() else otherwise


def _symbol(code: str, font: str) -> str:
    try:
        number = int(code, 16)
    except ValueError:
        return ""
    if _PRIVATE + number in signs_of(font):
        number += _PRIVATE
    return in_font(chr(number), font) if 0 < number < _SURROGATES or number in _PRIVATE_USE else ""


def _is_ticked(box: Element) -> bool:
    """The answer of a form's box, or what stands there until somebody answers."""
    answer = box.find(f"{WORD}checked")
    return is_on(box.find(f"{WORD}default") if answer is None else answer)


def _chosen(field: Element) -> str:
    """The entry of a form's list that shows: the chosen one, else the first."""
    entries = [entry.get(f"{WORD}val", "") for entry in field.iter(f"{WORD}listEntry")]
    chosen = value_of(field, "result") or value_of(field, "default")
    place = int(chosen) if chosen.isdecimal() else 0
    return entries[place] if place < len(entries) else ""
