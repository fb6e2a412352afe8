"""What each reader's copy of a file leaves out: withheld passages, and what nobody chose for her.

Building, previews, the chronology, the second reader's questions and the comparison of live copies
all ask ``DocumentOmissions``.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass

from services.redaction.domain.case_table.terms import derive_id
from services.redaction.domain.passages.record_passages import (
    Picture,
    RecordPassage,
    split_passages,
)
from services.redaction.domain.passages.selection_records import Selection, SelectionState
from services.redaction.domain.passages.selections import (
    EVERYTHING,
    FileChoices,
    list_unchosen,
    parse_choices,
)
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.reader_notes import list_notes, list_pictures
from services.redaction.domain.records import Item, Review
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Replacement
from services.redaction.domain.withholding.withheld import Passage, add_unchosen, is_asked_afresh
from services.redaction.editions.pages.closing_pages import list_comment_blocks
from services.redaction.handlers.documents.case_files import SEARCHER
from services.redaction.handlers.documents.papers.own_papers import is_paper
from services.redaction.handlers.documents.parsed_readings import compute_once
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.handlers.documents.withheld_passages import withheld_from
from services.redaction.handlers.documents.wrong_child import find_twin_names
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.file_types.filetypes import PICTURES
from shared.domain.wrong_child import TWIN_REASONS
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

Range = tuple[int, int]


def list_passages(reading: Reading) -> tuple[RecordPassage, ...]:
    """Return the passages of a file of a record."""
    return compute_once(split_passages, reading)


def open_to_compare(vault: Vault, item: Item) -> Reading:
    """Open a file in Lockgate's own name, to search other files for its words. Show none of it."""
    return open_reading(item, vault, SEARCHER)


def name_selection(review: Review, audience: Audience | str, *, for_request: bool) -> str:
    """Return the id of a relative's selection for the version under review."""
    return "selection-" + derive_id(review.id, review.version, str(audience), for_request)


def find_selection(
    review: Review, audience: Audience | str, uow: UnitOfWork, *, for_request: bool
) -> Selection | None:
    """Return a relative's stored selection for the version under review."""
    found = uow.find(Selection, id=name_selection(review, audience, for_request=for_request))
    return found[0] if found else None


def start_selection(review: Review, audience: Audience | str, *, for_request: bool) -> Selection:
    """Return a selection that shows nothing, and is not stored yet."""
    return Selection(
        id=name_selection(review, audience, for_request=for_request),
        case=review.case,
        document=review.id,
        version=review.version,
        audience=str(audience),
        for_request=for_request,
        state=SelectionState.CHOOSING,
    )


def store_selection(selection: Selection, uow: UnitOfWork) -> None:
    """Store a selection. Raises Conflict if somebody else has changed it meanwhile."""
    if uow.count(Selection, id=selection.id):
        uow.save(selection)
    else:
        uow.add(selection)


def hash_selections(
    review: Review, audience: str, uow: UnitOfWork, *, for_request: bool
) -> tuple[str, ...]:
    """Return what to add to the hash of an audience's decisions: nothing until an officer chose."""
    if not audience.startswith((AudienceKind.FAMILY, AudienceKind.PUBLIC)):
        return ()
    stored = uow.find(Selection, document=review.id, version=review.version)
    deciding = _list_deciding(stored, Audience.parse(audience), for_request=for_request)
    return tuple(f"chosen-{derive_id(selection.choices)}" for selection in deciding)


def _list_deciding(
    selections: Sequence[Selection], audience: Audience, *, for_request: bool
) -> list[Selection]:
    """Return the officers' selections that shape an audience's copy."""
    of_officers = [selection for selection in selections if selection.officers]
    if audience.kind is AudienceKind.PUBLIC:
        return of_officers  # Any relative can read what the public gets.
    return [
        selection
        for selection in of_officers
        if selection.audience == str(audience) and selection.for_request == for_request
    ]


@dataclass(frozen=True, slots=True)
class Omissions:
    """What one copy of one file leaves out."""

    withheld: Sequence[Replacement]
    """All the words that it leaves out, with their marks."""
    unchosen: Sequence[Range] = ()
    """The words and pictures that it leaves out because they were not chosen."""
    is_by_officer: bool = False
    """Whether an officer's selection shapes it."""
    hidden_pictures: Sequence[Picture] = ()
    shown_pictures: Sequence[Picture] = ()


@dataclass(frozen=True, slots=True)
class DocumentOmissions:
    """What is withheld and chosen in one version of a document."""

    items: Mapping[str, Item]
    """Every file of the document, by id."""
    passages: Sequence[Passage]
    selections: Sequence[Selection]
    is_paper: bool
    """Whether the partnership wrote it."""
    open_reading: Callable[[Item], Reading]
    open_twin: Callable[[Item], Reading]
    """Opens a twin of a wrong child's file, which the vault refuses to every person."""

    @classmethod
    def load(
        cls,
        review: Review,
        items: Mapping[str, Item],
        passages: Sequence[Passage],
        open_reading: Callable[[Item], Reading],
        open_twin: Callable[[Item], Reading],
        uow: UnitOfWork,
    ) -> DocumentOmissions:
        """Load the document's selections."""
        selections = uow.find(Selection, document=review.id, version=review.version)
        return cls(items, passages, selections, is_paper(review, uow), open_reading, open_twin)

    def is_record(self, item: Item) -> bool:
        """Return whether a file is somebody else's record, as one embedded in a paper may be."""
        return not self.is_paper or (item.path != "0" and item.file_type not in PICTURES)

    def find_selection(self, audience: Audience, *, for_request: bool) -> Selection | None:
        """Return a relative's selection, also one that no officer has worked on."""
        for selection in self.selections:
            if selection.audience == str(audience) and selection.for_request == for_request:
                return selection
        return None

    def list_withheld(
        self, item: Item, audience: Audience, register: Register, *, for_request: bool
    ) -> list[Replacement]:
        """Return only what withheld passages and closed attachments take from a file."""
        withheld = self._list_in_passages(item, audience, register, for_request=for_request)
        return self._add_twin_names(item, withheld)

    def _add_twin_names(self, item: Item, withheld: list[Replacement]) -> list[Replacement]:
        """Add the names of a wrong child's attachments, which may say who she is."""
        names = find_twin_names(item, self.items.values(), self.open_reading)
        return add_unchosen(self.open_reading(item).text, withheld, names) if names else withheld

    def _list_in_passages(
        self, item: Item, audience: Audience, register: Register, *, for_request: bool
    ) -> list[Replacement]:
        passages = self.passages
        if for_request:
            passages = [passage for passage in passages if not is_asked_afresh(passage)]
        return withheld_from(audience, item.id, passages, register, self._open_text)

    def describe(
        self, item: Item, audience: Audience, register: Register, *, for_request: bool
    ) -> Omissions:
        """Return all that an audience's copy of a file leaves out."""
        in_passages = self._list_in_passages(item, audience, register, for_request=for_request)
        withheld = self._add_twin_names(item, in_passages)
        selections = _list_deciding(self.selections, audience, for_request=for_request)
        is_relative = audience.kind is AudienceKind.FAMILY
        if not self.is_record(item) and not for_request and self._is_in_comment(item):
            return Omissions(add_unchosen("", withheld, [EVERYTHING]))
        if not self.is_record(item) or not (is_relative or selections):
            return Omissions(withheld)

        reading = self.open_reading(item)
        pictures: list[Picture] = []
        if holder := self.find_holder(item):
            # A picture is chosen where it stands, with its caption.
            holding_file, note = holder
            around = self.describe(holding_file, audience, register, for_request=for_request)
            is_left_out = _cover(around.withheld).touches(*note)
            unchosen = [EVERYTHING] if is_left_out else []
        else:
            passages = list_passages(reading)
            pictures = [picture for passage in passages for picture in passage.pictures]
            unchosen = []
            for choices in _list_file_choices(item, audience, selections):
                unchosen += list_unchosen(reading.text, passages, choices, _cover(in_passages))
            if selections and in_passages:
                taken = _list_withheld_pictures(reading, _cover(in_passages))
                left_out = Covered(unchosen)
                unchosen += [place for place in taken if not left_out.touches(*place)]

        gone = Covered(unchosen)
        return Omissions(
            withheld=add_unchosen(reading.text, withheld, unchosen),
            unchosen=unchosen,
            is_by_officer=bool(selections),
            hidden_pictures=[picture for picture in pictures if gone.touches(*picture.place)],
            shown_pictures=[picture for picture in pictures if not gone.touches(*picture.place)],
        )

    def find_holder(self, item: Item) -> tuple[Item, Range] | None:
        """Return the file in whose text this one stands as a picture, and the place of its note."""
        holder_path, _, part = item.path.rpartition(".")
        if item.file_type not in PICTURES or not holder_path:
            return None
        for holder in self.items.values():
            if holder.path == holder_path and holder.state == "read":
                notes = dict(list_pictures(self.open_reading(holder)))
                return (holder, notes[int(part)]) if int(part) in notes else None
        return None

    def _is_in_comment(self, item: Item) -> bool:
        """Return whether a file is a picture in a comment. A paper's comments stay out."""
        if not (holder := self.find_holder(item)):
            return False
        holding_file, note = holder
        comments = list_comment_blocks(self.open_reading(holding_file))
        return Covered((block.start, block.end) for block in comments).touches(*note)

    def _open_text(self, item_id: str) -> str:
        item = self.items[item_id]
        # What was withheld in a twin stays withheld wherever the document's other files repeat it.
        if item.reason in TWIN_REASONS.values():
            return self.open_twin(item).text
        return self.open_reading(item).text


def _list_withheld_pictures(reading: Reading, withheld: Covered) -> list[Range]:
    """Return the places of the printed pictures that stand inside a withheld passage.

    A picture's place lies after the text, where no passage reaches, so it goes with its note.
    """
    notes = Covered(note for note in list_notes(reading) if withheld.holds(*note))
    places = []
    for passage in list_passages(reading):
        has_withheld_note = any(notes.touches(*place) for place in passage.text_ranges)
        if has_withheld_note:
            places += [picture.place for picture in passage.pictures if not picture.is_whole_page]
    return places


def _list_file_choices(
    item: Item, audience: Audience, selections: Sequence[Selection]
) -> list[FileChoices]:
    if not selections:
        # No officer has chosen. Nobody can approve this, but earlier releases made such copies.
        return [FileChoices.all_but(Covered(()))]
    every = []
    for selection in selections:
        choices = FileChoices.of(item.id, parse_choices(selection.choices))
        if audience.kind is AudienceKind.PUBLIC and not selection.was_submitted:
            # What the officer has not come to yet is not left out.
            choices = FileChoices.all_but(choices.left_out)
        every.append(choices)
    return every


def _cover(withheld: Sequence[Replacement]) -> Covered:
    return Covered((place.start, place.end) for place in withheld)
