"""The colours of a workbook's cell styles and of rich text: direct, indexed or from the theme."""

from xml.etree.ElementTree import Element

from openpyxl.styles.colors import COLOR_INDEX

from services.redaction.readers.office.drawings import Theme, find_child, parse_measure
from shared.office import colours
from shared.office.colours import BLACK, WHITE, Colour, parse_colour
from shared.office.formatting import Format

_THEMED = "lt1 dk1 lt2 dk2 accent1 accent2 accent3 accent4 accent5 accent6 hlink folHlink".split()
_PATTERNS = {"none": 0.0, "solid": 1.0, "darkGray": 0.75, "gray125": 0.125, "gray0625": 0.0625}
_OFF = frozenset(("0", "false", "none"))


class SheetColours:
    """``formats`` has the format of each cell style, by its number."""

    def __init__(self, styles: Element | None, theme: Theme) -> None:
        self._theme = theme
        own = [one.get("rgb", "") for one in find_child(styles, "{*}colors/{*}indexedColors")]
        self._indexed = {str(at): rgb for at, rgb in enumerate((own or COLOR_INDEX)[:64])}
        fonts = {str(at): one for at, one in enumerate(find_child(styles, "{*}fonts"))}
        listed = enumerate(find_child(styles, "{*}fills"))
        fills = {str(at): Format(ground=self._read_fill(one)) for at, one in listed}
        self.formats = {
            str(at): self.apply_font(
                fonts.get(one.get("fontId", "")), fills.get(one.get("fillId", ""), Format())
            )
            for at, one in enumerate(find_child(styles, "{*}cellXfs"))
        }

    def apply_font(self, font: Element | None, cell: Format) -> Format:
        """A cell's format with a font: its own, or that of a piece of its text."""
        if font is None:
            return cell
        on = {one.tag.rpartition("}")[2] for one in font if one.get("val") not in _OFF}
        ink = self._read_colour(find_child(font, "{*}color"))
        return cell._replace(ink=ink, bold="b" in on, italic="i" in on, underlined="u" in on)

    def read_change(self, style: Element) -> tuple[Colour | None, Colour | None]:
        """The ink and the ground of a conditional format. Its plain fill is the background."""
        fill = find_child(style, "{*}fill/{*}patternFill")
        behind, pattern = (self._read_colour(find_child(fill, f"{{*}}{n}gColor")) for n in "bf")
        ground = None if fill.get("patternType") == "none" else behind or pattern
        return self._read_colour(find_child(style, "{*}font/{*}color")), ground

    def _read_fill(self, fill: Element) -> Colour:
        if stops := [self._read_colour(one) or WHITE for one in fill.iterfind("*/{*}stop/*")]:
            return min(stops, key=sum)
        pattern = find_child(fill, "{*}patternFill")
        share = _PATTERNS.get(pattern.get("patternType", "none"), 0.4)
        under = self._read_colour(find_child(pattern, "{*}bgColor")) or WHITE
        over = self._read_colour(find_child(pattern, "{*}fgColor")) or BLACK
        return colours.mix_colours(under, over, share) if share else WHITE

    def _read_colour(self, element: Element) -> Colour | None:
        themed = int(parse_measure(element.get("theme"), -1))
        colour = self._theme.find_colour(_THEMED[themed]) if 0 <= themed < len(_THEMED) else None
        written = element.get("rgb") or self._indexed.get(element.get("indexed", ""), "")
        colour = colour or parse_colour(written)
        tint = float(element.get("tint") or 0)
        return colour and colours.change_lightness(colour, 1 - abs(tint), max(tint, 0))
