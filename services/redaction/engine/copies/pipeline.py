"""Building one edition and proving it: what the service and the offline command share.

The verifier runs as a process of its own and gets the edition through an anonymous file in memory,
so that neither the edition nor the register touches a disk.
"""

import io
import os
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import asdict, dataclass, replace
from functools import partial
from typing import Any

from services.redaction.domain.copies.guesses import (
    HANDWRITING,
    PARTLY_HIDDEN,
    UNCLEAR,
    list_replacements,
)
from services.redaction.domain.copies.other_names import mark_other_names
from services.redaction.domain.copies.page_changes import PageChanges
from services.redaction.domain.detection.sender_marks import HIDDEN
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.papers.agency_wording import Agency
from services.redaction.domain.papers.publications import Paper
from services.redaction.domain.papers.wording import Reworded, reword
from services.redaction.domain.passages.running_margins import RunningMargins, unmark_margins
from services.redaction.domain.reading.model import EditionKind, Reading
from services.redaction.domain.reading.reader_notes import list_pictures
from services.redaction.domain.recipients.policy import may_stay
from services.redaction.domain.recipients.relative_names import list_readable_names
from services.redaction.domain.register.entries import Entry, Register, dump_register
from services.redaction.domain.spans import Category, Replacement, Span
from services.redaction.domain.withholding.withheld import WITHHELD, is_everything, with_withheld
from services.redaction.editions.kept import KeptMention, kept_mentions
from services.redaction.editions.pages.built_pages import BuildCache, hash_inputs
from services.redaction.editions.pages.closing_pages import (
    COMMENTS_LEFT_OUT,
    HEADINGS,
    LONG_ANSWERS,
    list_closing_paragraphs,
)
from services.redaction.editions.pages.covers.long_answers import cover_long_answers
from services.redaction.editions.pages.covers.stamps import STAMP, cover_stamps
from services.redaction.editions.pages.drawing.pixels import REMOVED
from services.redaction.editions.pages.page_edition import (
    Region,
    build_closing_pages,
    build_page_edition,
)
from services.redaction.editions.pages.typed.typesetting import Typesetting
from services.redaction.editions.papers.labels import list_names
from services.redaction.editions.papers.paper_edition import Pictures, build_paper, list_own_words
from services.redaction.editions.spreadsheets.table_edition import build_csv, build_xlsx, notice
from services.redaction.editions.typeset.figures import Figure
from services.redaction.editions.typeset.text_edition import (
    build_text_edition,
    list_page_remarks,
    notices,
)
from services.redaction.editions.withheld import (
    NOTHING_SHOWN,
    in_place_of_all,
    is_over_logo,
    with_covers,
    without_blocks,
)
from services.redaction.engine.copies.proved_pictures import ProvedPictures
from services.redaction.engine.proving.expected_words import (
    _count_typed_words,
    count_expected_words,
)
from services.redaction.engine.proving.grounds import Grounds, list_typed_pages
from services.redaction.engine.proving.paper_wording import _describe_paper
from services.redaction.engine.proving.shown_pages import ShownPages, show_page
from services.redaction.engine.proving.verifier_requests import SECONDS, ask_verifier
from services.redaction.engine.proving.witness import Witness as Witness  # noqa: PLC0414
from services.redaction.proof.report import FileReport, Finding, Report
from services.redaction.proof.withholding.case_secrets import Secrets
from services.redaction.proof.withholding.withheld import Withheld
from services.redaction.readers.host.client import RenderedPage
from shared.domain.copies.audience import Audience, AudienceKind
from shared.system.heap import give_back
from shared.system.syscalls import create_memfd

DPI = 150
_SHEETS = frozenset(("xlsx", "csv"))
_WORK_ON = frozenset((AudienceKind.REVIEWER, AudienceKind.PARTNER))
_PAGE_NUMBER = "Page of"  # an edition numbers its pages in the words that a source may use
_MOST_LISTED = 10
_HELD_BACK = "Files attached to the original, or packed in it, that could not be read or shared"
_ONLY_CHOSEN = (
    "This copy has only some passages of the original. Words that follow a gap may belong to "
    "another date, heading or writer than those before it."
)
PROOF_SECONDS = SECONDS
_WORTH_KEEPING = 20_000  # characters: a shorter text costs less to typeset again than to seal
_LARGE = 4 * 1024 * 1024  # bytes of an edition that are worth the time to hand memory back

Render = Callable[[], Iterator[RenderedPage]]
"""Draws the pages of the source, in the sandbox, one at a time."""
Evidence = Witness | ProvedPictures
"""What the verifier compares a page edition's pages with, or a typeset edition's pictures."""


@dataclass(frozen=True, slots=True)
class Wanted:
    """Everything that decides one edition, besides the reading and the source's pixels.

    ``kept`` are ranges that a person decided to leave; ``withheld`` those that this audience does
    not get, each with the mark that stands for it. ``held_back`` are the numbers of the document's
    parts that could not be read, as in "2.1". ``secrets`` are the case's, for the verifier.
    ``passed`` are the spots that a person has decided on. With ``paper`` it is a publication, and
    with ``is_figure`` a picture in one.
    """

    audience: Audience
    register: Register
    spans: Sequence[Span]
    title: str
    regions: Sequence[Region] = ()
    reviewed: Collection[int] = ()
    kept: Sequence[tuple[int, int]] = ()
    withheld: Sequence[Replacement] = ()
    held_back: Sequence[str] = ()
    secrets: Secrets | None = None
    passed: Sequence[Region] = ()
    paper: Paper | None = None
    is_figure: bool = False
    chosen_pictures: Sequence[Region] | None = None
    """Given for printed pages of which an officer chose the passages; see ``with_covers``."""
    chosen_areas: Sequence[Region] | None = None
    """With those, the outlines of the passages that are shown. All else of the pages is erased."""
    is_chosen: bool = False
    """Whether it has only the passages that an officer chose."""
    wordings: Sequence[Replacement] | None = None
    """Given for a file of the partnership's own papers: what officers typed for some places."""
    has_comments: bool = True
    """Whether the original's comments follow its printed pages."""
    agencies: Sequence[Agency] = ()
    """With ``wordings``, the agencies that the case has asked."""
    margins: RunningMargins = RunningMargins()  # noqa: RUF009 - it is immutable
    """With ``is_chosen``, the running headers and footers that are left out without a mark."""
    marking: str = ""
    """A word for the foot of every page or sheet."""


def edition_type(reading: Reading, wanted: Wanted) -> str:
    """The type of file an edition will be: pdf, and xlsx or csv for those who work on a sheet."""
    if is_paged(reading, wanted) or is_everything(wanted.withheld):
        return "pdf"
    works_on_it = wanted.audience.kind in _WORK_ON
    return reading.file_type if works_on_it and reading.file_type in _SHEETS else "pdf"


def is_paged(reading: Reading, wanted: Wanted) -> bool:
    """Whether an edition is made of the source's pages, masked, and not typeset afresh."""
    drawn = _by_hand(wanted) or reading.edition is not EditionKind.TEXT
    return drawn and not is_everything(wanted.withheld)


def list_picture_parts(reading: Reading, wanted: Wanted) -> list[int]:
    """The parts that stand as pictures in a typeset edition's text. Theirs are built first."""
    if is_paged(reading, wanted) or is_everything(wanted.withheld):
        return []
    pictures = list_pictures(reading) if edition_type(reading, wanted) == "pdf" else ()
    return sorted({part for part, _ in pictures})


def build(
    reading: Reading,
    wanted: Wanted,
    labeller: Labeller,
    render: Render,
    witness: Witness | None = None,
    pictures: ProvedPictures | None = None,
    built: BuildCache | None = None,
    grounds: Grounds | None = None,
) -> bytes:
    """The edition of one reading, as a file of its ``edition_type``.

    ``witness`` sees every page of the source, and those that it holds are not drawn again.
    ``pictures`` are this audience's copies of the ``list_picture_parts``; a picture without one
    has only its note. ``built`` has what other editions of this reading were made of. Pages that
    have ``grounds`` stay real type.

    Raises Invalid for pages nobody has read or looked at, and for content that cannot be placed.
    """
    if is_everything(wanted.withheld):
        instead = in_place_of_all(reading, wanted.withheld[0].text)
        return build_text_edition(*instead, title=wanted.title, marking=wanted.marking)
    made = written(reading, wanted, labeller)
    if wanted.paper and not is_paged(reading, wanted):
        logo = pictures.make_logo(wanted.paper.publisher.logo) if pictures else None
        names = _list_plain(reading, wanted, labeller, made)
        figures = pictures.make_figures(reading, made, wanted.marking) if pictures else []
        return build_paper(
            reading, made, wanted.paper, names=names, kept=wanted.kept,
            pictures=Pictures(figures, logo) if pictures else None,
            notes=_notes(wanted), marking=wanted.marking,
        )  # fmt: skip
    evidence = pictures or witness
    if evidence and not is_paged(reading, wanted) and edition_type(reading, wanted) == "pdf":
        evidence.words = count_expected_words(reading, made)
    if not is_paged(reading, wanted):
        gone = [*wanted.withheld, *(one for one in made if one.text == f"[{HIDDEN}]")]
        gone = unmark_margins(reading.text, gone, wanted.margins)
        made = unmark_margins(reading.text, made, wanted.margins)
        if gone:
            reading = without_blocks(reading, gone)
        kind = edition_type(reading, wanted)
        figures = []
        if pictures and kind == "pdf":
            figures = pictures.make_figures(reading, made, wanted.marking)
        typeset = partial(
            _typeset, reading, kind, made, wanted.title, _notes(wanted), figures, wanted.marking
        )
        if built is None or figures or len(reading.text) < _WORTH_KEEPING:
            return typeset()
        key = hash_inputs(*typeset.args[1:], gone)
        if built.fetch([key]):
            return built.get(key)
        built.put(key, file := typeset())
        return file
    return _build_pages(reading, wanted, made, render, witness, built, grounds)


def _build_pages(
    reading: Reading,
    wanted: Wanted,
    made: Sequence[Replacement],
    render: Render,
    witness: Witness | None,
    built: BuildCache | None,
    grounds: Grounds | None,
) -> bytes:
    """The page edition. The witness hears what was done to each page."""
    if witness is not None:
        witness.note_kept(wanted.kept, [(one.start, one.end) for one in made])
        witness.grounds = grounds
    regions = list_covers(reading, wanted, made)
    typed: dict[int, PageChanges] = {}
    # A buffer that grows moves through the heap and leaves half its size behind there.
    with os.fdopen(create_memfd("edition"), "w+b") as out:
        build_page_edition(
            reading,
            made,
            _show_pages(reading, render, witness, typed),
            out,
            title=wanted.title,
            regions=regions,
            reviewed=wanted.reviewed,
            notes=_list_closing_notes(reading, wanted),
            on_page=witness.hear if witness else None,
            is_figure=wanted.is_figure,
            cache=built,
            chosen_areas=wanted.chosen_areas,
            typesetting=Typesetting(grounds, typed) if grounds else None,
            has_comments=wanted.has_comments,
            marking=wanted.marking,
        )
        if witness is not None and grounds and typed:
            from services.redaction.editions.pages.typed import backdrop_covers  # noqa: PLC0415 - loads OpenCV

            covers = backdrop_covers.spare_words(reading, made, regions, grounds)
            wordless = [box for box in covers if type(box) is not backdrop_covers.BackdropCover]
            for changes in typed.values():
                witness.hear_typed(reading, changes, wordless)
            witness.words = _count_typed_words(reading, made, covers, typed)
        if out.tell() >= _LARGE:
            give_back()  # what the pages and their chips held
        out.seek(0)
        return out.read()


def list_covers(reading: Reading, wanted: Wanted, made: Sequence[Replacement]) -> list[Region]:
    """The boxes of a page edition: people's, and those over passages, stamps and long answers."""
    covers = with_covers(
        reading, wanted.withheld, wanted.regions, wanted.chosen_pictures, wanted.margins
    )
    answers = cover_long_answers(reading, wanted.withheld, wanted.regions)
    return [*covers, *cover_stamps(reading, made, covers), *answers]


def build_closing(reading: Reading, wanted: Wanted, labeller: Labeller) -> bytes:
    """The pages that follow the source's in a page edition, as a PDF. Empty if there are none."""
    made = written(reading, wanted, labeller)
    paragraphs = list_closing_paragraphs(
        reading,
        made,
        list_covers(reading, wanted, made),
        _list_closing_notes(reading, wanted),
        has_comments=wanted.has_comments,
    )
    if not paragraphs:
        return b""
    out = io.BytesIO()
    as_type = bool(list_typed_pages(reading))
    build_closing_pages(
        paragraphs, out, title=wanted.title, as_type=as_type, marking=wanted.marking
    )
    return out.getvalue()


def _list_closing_notes(reading: Reading, wanted: Wanted) -> list[str]:
    return [*list_page_remarks(reading), *_notes(wanted)]


def list_fixed_words(reading: Reading, wanted: Wanted) -> list[str]:
    """All that an edition may say of its own accord, however much is left out of it."""
    return [*_list_own_words(reading, wanted), _ONLY_CHOSEN, WITHHELD, _PAGE_NUMBER]


def _list_own_words(reading: Reading, wanted: Wanted) -> list[str]:
    own = [wanted.title, *notices(reading), *_notes(wanted), NOTHING_SHOWN, notice(), *HEADINGS]
    if wanted.marking:
        own.append(wanted.marking)
    if reading.long_answers:
        covers = cover_long_answers(reading, wanted.withheld, wanted.regions)
        own += [LONG_ANSWERS, *(cover.label for cover in covers)]
    return [*own, COMMENTS_LEFT_OUT, *(list_own_words(wanted.paper) if wanted.paper else ())]


def _typeset(
    reading: Reading,
    kind: str,
    made: Sequence[Replacement],
    title: str,
    notes: Sequence[str],
    figures: Sequence[Figure],
    marking: str,
) -> bytes:
    match kind:
        case "xlsx":
            return build_xlsx(reading, made, title=title, notes=notes, marking=marking)
        case "csv":
            return build_csv(reading, made, marking=marking)
    return build_text_edition(
        reading, made, title=title, notes=notes, figures=figures, marking=marking
    )


def _notes(wanted: Wanted) -> list[str]:
    """What a recipient must be told of what is missing, here and in the files that came with it."""
    lacks_a_logo = any(is_over_logo(box, wanted.margins) for box in wanted.regions)
    notes = [_ONLY_CHOSEN] if wanted.is_chosen and (wanted.withheld or lacks_a_logo) else []
    if not wanted.held_back:
        return notes
    # Numbers with only commas between them could spell an identifier.
    listed = ", ".join(f"file {number}" for number in wanted.held_back[:_MOST_LISTED])
    more = " and others" if len(wanted.held_back) > _MOST_LISTED else ""
    return [*notes, f"{_HELD_BACK}: {listed}{more}."]


def kept(reading: Reading, wanted: Wanted, labeller: Labeller) -> list[KeptMention]:
    """What a person decided to leave, as this edition shows it, for the verifier."""
    return kept_mentions(reading.text, wanted.kept, written(reading, wanted, labeller))


def written(reading: Reading, wanted: Wanted, labeller: Labeller) -> list[Replacement]:
    """What the edition writes in place of what: labels and withheld passages together."""
    return with_withheld(reading.text, _replaced(reading, wanted, labeller), wanted.withheld)


def write_as_published(reading: Reading, wanted: Wanted, labeller: Labeller) -> list[Replacement]:
    """The same for showing a publication's words: names and plain wordings have no brackets."""
    made = written(reading, wanted, labeller)
    plain = _list_plain(reading, wanted, labeller, made)
    return [
        replace(place, text=place.text[1:-1]) if place.text in plain else place for place in made
    ]


def _list_plain(
    reading: Reading, wanted: Wanted, labeller: Labeller, made: Sequence[Replacement]
) -> set[str]:
    return list_names(wanted.spans, made) | _reword(reading, wanted, labeller).plain


def withheld_words(reading: Reading, wanted: Wanted, labeller: Labeller) -> Withheld | None:
    """What the verifier needs to look for withheld passages and secrets, and to check a paper.

    The passages are not made from ``written``, so that a fault there is found.
    """
    is_set = not (is_paged(reading, wanted) or is_everything(wanted.withheld))
    paper = wanted.paper if is_set else None
    if not (wanted.withheld or wanted.secrets or paper):
        return None
    labels = _replaced(reading, wanted, labeller)
    marks = {one.text for one in (*labels, *wanted.withheld)} | {r.label for r in wanted.regions}
    marks |= {REMOVED, PARTLY_HIDDEN} if wanted.regions or wanted.withheld else set()
    marks |= {STAMP, REMOVED, PARTLY_HIDDEN} if reading.stamps else set()
    marks |= {HANDWRITING, UNCLEAR} if reading.handwritten or reading.doubtful else set()
    own = _list_own_words(reading, wanted)
    secrets, text = wanted.secrets, reading.text if wanted.withheld else ""
    if secrets:
        secrets = replace(secrets, allowed=[*secrets.allowed, *marks, *own, _PAGE_NUMBER])
    if secrets and wanted.paper:
        secrets = replace(secrets, labels=sorted(one[1:-1] for one in marks))
    paper_text = None
    if paper:
        changes = written(reading, wanted, labeller)
        paper_text = _describe_paper(reading, changes, paper, _notes(wanted))
        paper_text = replace(paper_text, marking=wanted.marking)
    return Withheld(
        source=_without(text, labels),
        shown=_without(text, [*labels, *wanted.withheld]),
        labels=" ".join([*marks, _PAGE_NUMBER]),
        notices=" ".join(own),
        secrets=secrets,
        paper=paper_text,
    )


def _without(text: str, ranges: Sequence[Replacement]) -> str:
    parts, at = [], 0
    for one in sorted(ranges):
        parts.append(text[at : one.start])
        at = max(at, one.end)
    return " ".join([*parts, text[at:]])


def _replaced(reading: Reading, wanted: Wanted, labeller: Labeller) -> list[Replacement]:
    return _reword(reading, wanted, labeller).written


def _reword(reading: Reading, wanted: Wanted, labeller: Labeller) -> Reworded:
    """A record has the policy's labels. A paper has plain words for some of them."""
    labels = list_replacements(reading, wanted.spans, wanted.audience, wanted.register, labeller)
    if wanted.wordings is None:
        # Only here, and not where copies are compared: one that repeats the label may stay open.
        return Reworded(mark_other_names(reading.text, labels), set())
    typed = {(wording.start, wording.end): wording.text for wording in wanted.wordings}
    return reword(
        reading, labels, wanted.spans, typed, wanted.audience, wanted.register, wanted.agencies
    )


def _by_hand(wanted: Wanted) -> bool:
    return bool(wanted.regions or wanted.reviewed)


def _show_pages(
    reading: Reading,
    render: Render,
    witness: Witness | None,
    typed: Collection[int] = (),
) -> Iterator[RenderedPage | Callable[[], RenderedPage]]:
    """The pixels of every page. Nothing is drawn or opened for those that were set as type.

    The builder has filled in ``typed`` by the time that it asks for the first page.
    """
    read = {page.number: page for page in reading.pages}
    painted = [number for number in read if number not in typed]
    if witness and witness.open_pages and painted:
        witness.shown = witness.open_pages(painted)
    held = witness.shown if witness else ShownPages(0)

    def show(drawn: RenderedPage) -> RenderedPage:
        if drawn.number in held:
            return held.unpack(drawn.number)
        if drawn.number in typed or drawn.number not in read:
            return drawn
        return show_page(drawn, read[drawn.number], reading)

    if read and all(number in held for number in painted):
        for number in read:
            if witness is not None and number not in typed:
                witness.see_held(reading, number)
            yield partial(held.unpack, number)
        return
    for page in map(show, render()):
        if witness is not None and page.number not in typed:
            witness.see(reading, page)
        yield page


def proof_register(register: Register, audience: Audience) -> str:
    """The register as the verifier gets it, which takes an entry as a family member's or not.

    An entry of which the policy keeps only the names comes in two parts: what must not be found
    stays in its place, by which findings speak of it, and the names follow after all entries.
    """
    if audience.kind is not AudienceKind.FAMILY:
        return dump_register(register)
    parts = [_parts(entry, audience) for entry in register.entries]
    entries = [part[0] for part in parts] + [names for part in parts for names in part[1:]]
    return dump_register(replace(register, entries=tuple(entries)))


def _parts(entry: Entry, audience: Audience) -> list[Entry]:
    """The entry with ``keep_for`` on what the policy keeps for the audience, on nothing else."""
    if may_stay(entry, Category.ADDRESS, audience):
        return [replace(entry, keep_for=(audience,))]
    if not may_stay(entry, Category.PERSON, audience):
        return [replace(entry, keep_for=())]
    readable = list_readable_names(entry, audience)
    hidden = tuple(name for name in entry.names if name not in readable)
    names = Entry(entry.label, entry.kind, names=readable, keep_for=(audience,))
    return [replace(entry, names=hidden, keep_for=()), names]


def prove(
    name: str,
    edition: bytes,
    register: Register,
    audience: Audience,
    kept: Sequence[KeptMention] = (),
    witness: Evidence | None = None,
    withheld: Withheld | None = None,
) -> Report:
    """What the verifier finds in an edition, in a process of its own.

    ``kept`` are mentions that people decided to leave in this very edition; ``witness`` saw the
    pages of its source, or has its pictures; ``withheld`` has the words of passages that it must
    not hold. The findings' ``words`` quote the edition, and are only for who may read its source.

    Raises Corrupt ``verifier-failed`` when it cannot answer (its positive control failed, say), and
    Unavailable ``verifier-timeout`` or, when it or its OCR engine could not start or was ended from
    outside, ``verifier-stopped``.
    """
    return prove_all([(name, edition)], register, audience, kept, [witness], withheld)


def prove_all(
    files: Sequence[tuple[str, bytes]],
    register: Register,
    audience: Audience,
    kept: Sequence[KeptMention] = (),
    witnesses: Sequence[Evidence | None] = (),
    withheld: Withheld | None = None,
    *,
    once: bool = False,
) -> Report:
    """The same for several files in one run; findings name files by their position.

    For a process that proves only ``once``, the verifier reads no reference specimen beforehand.
    """
    handles = [_in_memory(content) for _, content in files]
    paged = {
        number: witness
        for number, witness in enumerate(witnesses)
        if isinstance(witness, Witness) and witness.has_pages
    }
    seen: dict[int, Evidence] = {
        at: one for at, one in enumerate(witnesses) if isinstance(one, ProvedPictures)
    }
    seen |= paged
    words = {at: {"words": one.words} for at, one in enumerate(witnesses) if one and one.words}
    try:
        given = [*handles, *(one.handle() for one in seen.values())]
        given += [witness.grounds.pixels.handle() for witness in paged.values() if witness.grounds]
        request = {
            "register": proof_register(register, audience),
            "audience": str(audience),
            "edition": True,
            "quote": True,
            "kept": [asdict(mention) for mention in kept],
            **({"withheld": asdict(withheld)} if withheld else {}),
            "files": [
                {"name": name, "fd": at, **_evidence(seen.get(at), given), **words.get(at, {})}
                for at, (name, _) in enumerate(files)
            ],
        }
        typeset = not once and any(
            content.startswith(b"%PDF") and at not in paged for at, (_, content) in enumerate(files)
        )
        found = ask_verifier(request, given, PROOF_SECONDS, typeset=typeset, pages=bool(paged))
        for at, entries in found.get("memo", {}).items():
            paged[int(at)].memo.update(entries)
        return _report(found)
    finally:
        for handle in handles:
            os.close(handle)


def _evidence(witness: Evidence | None, given: list[int]) -> dict[str, Any]:
    if witness is None:
        return {}
    evidence = {"fd": given.index(witness.handle()), **witness.describe()}
    if isinstance(witness, Witness) and witness.grounds:
        handle = given.index(witness.grounds.pixels.handle())
        evidence["grounds"] = {"fd": handle, **witness.describe_typed()}
    return {"evidence": evidence}


def _in_memory(content: bytes) -> int:
    """An anonymous file in memory, at its start."""
    handle = create_memfd("edition")
    with os.fdopen(os.dup(handle), "wb") as file:
        file.write(content)
    os.lseek(handle, 0, os.SEEK_SET)
    return handle


def _report(found: dict[str, Any]) -> Report:
    return Report(
        verifier=found["verifier"],
        audience=found["audience"],
        register_sha256=found["register_sha256"],
        files=tuple(FileReport(**file) for file in found["files"]),
        findings=tuple(Finding(**finding) for finding in found["findings"]),
        checks=tuple(found["checks"]),
        ocr=found["ocr"],
        control=found["control"],
    )
