"""Word documents: the parts of the package and the order in which they are read.

Headers first, then main text, footers, notes, comments, charts and diagrams, each under its part
name. Headers and footers that differ by section stand in the main text. Macros are left behind;
files embedded in it are handed out.
"""

import posixpath
from collections import deque
from collections.abc import Iterator
from xml.etree.ElementTree import Element

from services.redaction.domain.reading.model import BlockKind
from services.redaction.readers.base.assemble import Assembly
from services.redaction.readers.base.completeness import shown_in_package
from services.redaction.readers.base.numbering import Numbers
from services.redaction.readers.base.package import Package, Relation
from services.redaction.readers.base.pictures_inside import hand_out_parts
from services.redaction.readers.office.controls.activex import add_unplaced_note, with_controls
from services.redaction.readers.office.conversion.libreoffice import Converted
from services.redaction.readers.office.drawings import Drawings, Theme, find_child
from services.redaction.readers.office.word.body import BodyReader
from services.redaction.readers.office.word.diagrams import Diagrams
from services.redaction.readers.office.word.embedded import Embedded
from services.redaction.readers.office.word.sections import Margin, list_margins
from shared.office.notes import write_note
from shared.office.word_styles import Styles
from shared.office.xml_tree import WORD
from shared.ports.program import ProgramRefusal, ProgramSource

_MACROS = ("vbaproject", "wordvbadata", "attachedtoolbars")
_EMBEDDED = frozenset(("package", "oleObject", "aFChunk", "subDocument"))
_NOTES = (
    ("footnotes", "Footnote", "footnote"),
    ("endnotes", "Endnote", "endnote"),
    ("comments", "Comment", "comment"),
)
_SEPARATORS = frozenset(("separator", "continuationSeparator", "continuationNotice"))


def read(source: ProgramSource, assembly: Assembly, *, ocr: bool) -> None:  # noqa: ARG001
    """Read the whole document."""
    package = Package(source)
    if any(mark in name.casefold() for name in package.names for mark in _MACROS):
        assembly.warn("macros")
    main = _main_part(package)
    assembly.completeness.expect(shown_in_package(package))
    relations = package.relations(main)
    styled = _optional(package, relations, "styles")
    styles, theme = Styles(styled), Theme(package, main)
    numbers = Numbers(_optional(package, relations, "numbering"))
    reader = BodyReader(assembly, styles, numbers, theme)
    body, is_paper = with_controls(package, main, assembly), assembly.formatting.is_paper
    margins = [] if is_paper else list(list_margins(package, main, body))
    placed = {part for one in margins for part in one.parts}
    aside = BodyReader(assembly, styles, numbers, theme)
    write_margins = _MarginWriter(package, assembly, aside, margins).write_until
    for title, parts in (
        ("Header", _targets(package, relations, "header")),
        ("Main text", [main]),
        ("Footer", _targets(package, relations, "footer")),
    ):
        for part in (one for one in parts if one not in placed or title == "Main text"):
            root = body if title == "Main text" else with_controls(package, part, assembly)
            reader.begin_part(root, Drawings(assembly, package, part))
            reader.embedded = Embedded(assembly, package, part)
            if root is body:
                defaults = find_child(styled, f"{WORD}docDefaults/{WORD}pPrDefault")
                reader.diagrams = Diagrams(root, theme, styles, defaults, worded=not is_paper)
                reader.read_sections(root, write_margins)
                reader.end_pages(_page_count(package))
            else:
                reader.blocks(root, title)
            reader.end_part()
    _notes(package, relations, reader, assembly)
    _pictures(package, relations, assembly)
    if isinstance(source, Converted) and source.controls:
        add_unplaced_note(assembly)
    reader.finish()
    aside.finish()
    _embedded(package, assembly)


class _MarginWriter:
    """Writes headers and footers between the sections of the main text."""

    def __init__(
        self, package: Package, assembly: Assembly, reader: BodyReader, margins: list[Margin]
    ) -> None:
        self._package, self._assembly, self._reader = package, assembly, reader
        self._waiting = deque(sorted(margins, key=lambda one: one.after))

    def write_until(self, sections: int) -> None:
        """Write those that are due when so many sections are over."""
        while self._waiting and self._waiting[0].after <= sections:
            margin, texts = self._waiting.popleft(), []
            for part in margin.parts:
                root = with_controls(self._package, part, self._assembly)
                self._reader.begin_part(root, Drawings(self._assembly, self._package, part))
                texts.append(self._reader.read_lines(root))
            text = "\n".join(dict.fromkeys(filter(None, texts)))
            note = write_note(f"[{margin.title}]" if text else f"[{margin.title}: none]")
            self._assembly.add(BlockKind.NOTE, f"{note} {text}")


def _main_part(package: Package) -> str:
    for relation in package.relations(""):
        if relation.kind == "officeDocument" and not relation.external:
            name = package.find(relation.target)
            if name is not None:
                return name
    raise ProgramRefusal("file-damaged")


def _page_count(package: Package) -> int:
    """How many pages the program counted that saved the document, or 0."""
    about = _optional(package, package.relations(""), "extended-properties")
    count = "" if about is None else about.findtext("{*}Pages", "")[:4]
    return int(count) if count.isdecimal() else 0


def _targets(package: Package, relations: list[Relation], kind: str) -> list[str]:
    """Parts of one kind, each once."""
    found = (
        package.find(relation.target)
        for relation in relations
        if relation.kind == kind and not relation.external
    )
    return list(dict.fromkeys(name for name in found if name is not None))


def _optional(package: Package, relations: list[Relation], kind: str) -> Element | None:
    names = _targets(package, relations, kind)
    return package.xml(names[0]) if names else None


def _notes(
    package: Package, relations: list[Relation], reader: BodyReader, assembly: Assembly
) -> None:
    for kind, title, tag in _NOTES:
        for part in _targets(package, relations, kind):
            root = package.xml(part)
            reader.begin_part(root, Drawings(assembly, package, part))
            for note in root.iter(f"{WORD}{tag}"):
                if note.get(f"{WORD}type") not in _SEPARATORS:
                    reader.note(note, title)
            reader.end_part()


def _pictures(package: Package, relations: list[Relation], assembly: Assembly) -> None:
    """Text of charts and diagrams, which are pictures in the document but text in the file."""
    chart_parts = [*_targets(package, relations, "chart"), *_targets(package, relations, "chartEx")]
    # A diagram may also stand in a header, a footer or a note.
    diagram_parts = _targets(package, list(_all_relations(package)), "diagramData")
    if chart_parts or diagram_parts:
        # Number formats take long to load, and few documents have a chart.
        from services.redaction.readers.office import charts  # noqa: PLC0415

        for part in chart_parts:
            assembly.part("Chart")
            charts.add_chart(assembly, package.xml(part))
        for part in diagram_parts:
            charts.add_diagram(assembly, charts.chart_texts(package.xml(part)))
    assembly.part("Other text")


def _embedded(package: Package, assembly: Assembly) -> None:
    """Files inside any part, then the pictures any part shows."""
    files: dict[str, None] = {}
    pictures: dict[str, None] = {}
    for relation in _all_relations(package):
        name = package.find(relation.target)
        if relation.kind == "image" and (relation.external or name is None):
            assembly.warn("images-left-out")
        elif not relation.external and name is not None:
            if relation.kind in _EMBEDDED:
                files.setdefault(name)
            elif relation.kind == "image":
                pictures.setdefault(name)
    for name in files:
        Embedded(assembly, package, "").hand_out(name)
    hand_out_parts(assembly, package, pictures)


def _all_relations(package: Package) -> Iterator[Relation]:
    for part in package.names:
        folder, base = posixpath.split(part)
        if posixpath.basename(folder) == "_rels":
            owner = posixpath.join(posixpath.dirname(folder), base.removesuffix(".rels"))
            yield from package.relations(owner)
