"""An agency's record as its two readers see it for one relative: each passage and its state."""

from collections import defaultdict
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from enum import StrEnum
from functools import cached_property, partial
from typing import NamedTuple

from services.redaction.detectors.word_lists import topics
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.passages.record_passages import PassageKind, RecordPassage
from services.redaction.domain.passages.secret_part import list_secret_ranges
from services.redaction.domain.passages.selection_records import Selection
from services.redaction.domain.passages.selections import (
    FileChoices,
    list_pieces,
    list_unchosen,
    parse_choices,
)
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.records import UNDER_REVIEW, CaseRegister, Item, Proposal, Review
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Category
from services.redaction.domain.withholding.secret_records import SecretHit
from services.redaction.domain.withholding.withheld import LEFT_OUT, concerns
from services.redaction.engine.passages.hints import STOPS, Hint, label_marks
from services.redaction.engine.passages.repeated_sentences import Repeat, SentenceIndex
from services.redaction.handlers.documents.by_document import find_proposals
from services.redaction.handlers.documents.labels import open_labels
from services.redaction.handlers.documents.reviews import current_items
from services.redaction.handlers.documents.second_reading.decision_hashes import is_for_requester
from services.redaction.handlers.documents.selections import (
    DocumentOmissions,
    list_passages,
    open_to_compare,
    start_selection,
)
from services.redaction.handlers.documents.versions import list_versions
from services.redaction.handlers.documents.withheld_passages import passages_of
from services.redaction.handlers.rules.passages.hints import find_hints, find_other_names
from services.redaction.handlers.rules.passages.left_out import load_left_out
from services.redaction.handlers.rules.withholding.secret_origins import list_withheld
from shared.domain.copies.audience import Audience
from shared.domain.errors import Conflict, Invalid
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.text.sentences import split_sentences

Range = tuple[int, int]
_FEWEST_COLUMNS = 3  # a table of two is a form, whose rows name their own fields


class PassageState(StrEnum):
    """What the relative's copy has of a passage. An undecided one is not in it."""

    UNDECIDED = "undecided"
    SHOWN = "shown"
    PART = "part"
    LEFT_OUT = "left-out"
    WITHHELD = "withheld"


@dataclass(frozen=True)
class RecordFile:
    """One file of a record, with the choices about it and what is ``withheld`` from her."""

    item: Item
    reading: Reading
    passages: Sequence[RecordPassage]
    choices: FileChoices
    withheld: Covered
    like_secrets: Covered
    """What may retell a secret that is kept from her, or names its informant."""

    def list_readable(self, index: int) -> list[Range]:
        """Return what can be chosen of a passage, which is all that is not withheld."""
        return list_pieces(self.reading.text, self.passages[index].ranges, self.withheld)

    def list_shown(self, index: int) -> list[Range]:
        """Return what her copy has of a passage."""
        return list_pieces(self.reading.text, self.list_readable(index), self._unchosen)

    def list_undecided(self, index: int) -> list[Range]:
        """Return what was neither shown nor left out of a passage."""
        text = self.reading.text
        not_shown = list_pieces(text, self.list_readable(index), self.choices.shown)
        return list_pieces(text, not_shown, self.choices.left_out)

    def list_parts(self, index: int) -> list[Range]:
        """Return the sentences, cells and pictures of a passage, of which some can be chosen."""
        if any(picture.is_whole_page for picture in self.passages[index].pictures):
            return []  # Its words are only guesses, and do not say where its ink is.
        text = self.reading.text
        parts: list[Range] = []
        # A row's last cell and the next row's first have only a line break between them.
        rows = [block for block in self.passages[index].blocks if block.cells]
        row_ends = Covered((row.end, row.end + 1) for row in rows if row.end < len(text))
        for start, end in list_pieces(text, self.list_readable(index), row_ends):
            parts += split_sentences(text, start, end) if start < len(text) else [(start, end)]
        if not self.passages[index].pictures:
            return parts
        # On a printed page the reader's note "[picture]" is no part beside the picture itself.
        return [(start, end) for start, end in parts if text[start:end] != "[picture]"]

    @cached_property
    def states(self) -> list[PassageState]:
        """The state of each passage."""
        return [self._find_state(index) for index in range(len(self.passages))]

    @cached_property
    def first_rows(self) -> dict[int, int]:
        """By table, the index of the passage that has its first row."""
        first_rows: dict[int, int] = {}
        for index, passage in enumerate(self.passages):
            for block in passage.blocks:
                first_rows.setdefault(block.table, index)
        return first_rows

    @cached_property
    def _unchosen(self) -> Covered:
        return Covered(list_unchosen(self.reading.text, self.passages, self.choices, self.withheld))

    def _find_state(self, index: int) -> PassageState:
        readable = self.list_readable(index)
        if not readable:
            return PassageState.WITHHELD
        if shown := self.list_shown(index):
            return PassageState.SHOWN if shown == readable else PassageState.PART
        if any(self.choices.left_out.touches(*place) for place in readable):
            return PassageState.LEFT_OUT
        return PassageState.UNDECIDED


class Position(NamedTuple):
    """One passage, by its file and its index there."""

    file: RecordFile
    number: int

    @property
    def id(self) -> str:
        """What addresses and forms call it."""
        return f"{self.file.item.path}-{self.number}"

    @property
    def passage(self) -> RecordPassage:
        """The passage itself."""
        return self.file.passages[self.number]

    @property
    def state(self) -> PassageState:
        """What her copy has of it."""
        return self.file.states[self.number]

    @property
    def is_heading(self) -> bool:
        """Whether it follows the passages under it, and so needs no decision of its own."""
        return self.passage.kind is PassageKind.HEADING

    @property
    def page_id(self) -> tuple[str, int]:
        """The file and the page on which it begins."""
        return self.file.item.id, self.passage.page

    @property
    def needs_decision(self) -> bool:
        """Whether any of it is neither shown, left out nor withheld."""
        return not self.is_heading and bool(self.file.list_undecided(self.number))


class _Doubt(NamedTuple):
    """A place that may give away the secret with this id."""

    secret: str
    start: int
    end: int


class RelativesRecord:
    """A record with one relative's selection, which is empty and not stored until somebody chooses.

    Raises Conflict ``review-not-open`` unless the document is under review, and Invalid
    ``not-a-record`` for a paper of the partnership's own.
    """

    def __init__(
        self,
        document: str,
        audience: Audience,
        register: Register,
        open_reading: Callable[[Item], Reading],
        units: UnitOfWorkFactory,
        vault: Vault,
    ) -> None:
        self.audience, self.register = audience, register
        self.units, self.vault = units, vault
        with units() as uow:
            self.review = review = uow.get(Review, document)
            items = {item.id: item for item in current_items(review, uow)}
            readable = [item for item in items.values() if item.state == "read"]
            if review.state not in UNDER_REVIEW or not readable:
                raise Conflict("review-not-open", "This document is not open for decisions.")
            passages = passages_of(review, uow)
            self.omissions = DocumentOmissions.load(
                review, items, passages, open_reading, partial(open_to_compare, vault), uow
            )
            self.for_request = is_for_requester(readable[0], str(audience), uow)
            self._doubts = self._load_doubts(list(items), uow)
        if self.omissions.is_paper:
            raise Invalid("not-a-record", "Passages are chosen only in an agency's record.")
        # A picture that stands in another file's text is chosen there.
        self._items = [item for item in readable if not self.omissions.find_holder(item)]
        stored = self.omissions.find_selection(audience, for_request=self.for_request)
        self._hints: dict[str, Sequence[frozenset[Hint]]] = {}
        self._other_names: dict[str, Covered] = {}
        self.use(stored or start_selection(review, audience, for_request=self.for_request))

    def use(self, selection: Selection) -> None:
        """Look at the record with this selection from now on."""
        self.selection = selection
        self.choices = parse_choices(selection.choices)
        self.files = [self._describe_file(item) for item in self._items]
        self.positions = [
            Position(file, index)
            for file in self.files
            for index, passage in enumerate(file.passages)
            if passage.kind is not PassageKind.PART_NAME
        ]

    def _load_doubts(self, items: list[str], uow: UnitOfWork) -> dict[str, list[_Doubt]]:
        """Return, by file, the places that only resemble a secret that is kept from her."""
        doubts: dict[str, list[_Doubt]] = defaultdict(list)
        hits = uow.find(SecretHit, item=items)
        secrets = list_withheld(self.review.case, uow) if hits else []
        hers = {
            secret.id
            for secret in secrets
            if secret.reason != LEFT_OUT and concerns(secret, self.audience, self.register)
        }
        for hit in hits:
            if hit.secret in hers:
                unsure = [place for place in hit.places if not place.certain]
                doubts[hit.item] += [_Doubt(hit.secret, place.start, place.end) for place in unsure]
        return doubts

    def _describe_file(self, item: Item) -> RecordFile:
        reading = self.omissions.open_reading(item)
        withheld = self.omissions.list_withheld(
            item, self.audience, self.register, for_request=self.for_request
        )
        return RecordFile(
            item=item,
            reading=reading,
            passages=list_passages(reading),
            choices=FileChoices.of(item.id, self.choices),
            withheld=Covered((place.start, place.end) for place in withheld),
            like_secrets=Covered((doubt.start, doubt.end) for doubt in self._doubts[item.id]),
        )

    def find_position(self, position_id: str) -> Position:
        """Return the passage with this id. Raises Invalid ``passage-missing``."""
        for position in self.positions:
            if position.id == position_id:
                return position
        raise Invalid("passage-missing", "There is no such passage in this document.")

    def list_from(self, first: Position) -> list[Position]:
        """Return a passage and all that follow it."""
        ids = [position.id for position in self.positions]
        return self.positions[ids.index(first.id) :]

    def list_pages(self) -> list[list[Position]]:
        """Return the passages that begin on each page, for the pages that have any."""
        pages: dict[tuple[str, int], list[Position]] = {}
        for position in self.positions:
            pages.setdefault(position.page_id, []).append(position)
        return list(pages.values())

    def list_fixed_hints(self, position: Position) -> frozenset[Hint]:
        """Return the hints that follow from a passage's words, guesses too."""
        file = position.file
        if file.item.id not in self._hints:
            marks, labeller = self._load_marks(file)
            self._hints[file.item.id] = find_hints(
                file.reading, marks, self.audience, self.register, labeller
            )
        return self._hints[file.item.id][position.number]

    def list_own_hints(self, position: Position) -> frozenset[Hint]:
        """Return the kinds of stop that are in a passage itself, whatever its headings have."""
        file, hints = position.file, set(self.list_fixed_hints(position) & STOPS)
        for place in position.passage.text_ranges:
            if file.withheld.touches(*place):
                hints.add(Hint.PARTLY_WITHHELD)
        if self.list_repeats(position):
            hints.add(Hint.REPEAT)
        if self.list_secrets_at_risk(position):
            hints.add(Hint.LIKE_SECRET)
        return frozenset(hints)

    def list_repeats(self, position: Position) -> list[Repeat]:
        """Return where a passage repeats what was left out for her, and of which document."""
        text = position.file.reading.text
        return [
            repeat
            for place in position.passage.text_ranges
            for repeat in self._left_out_elsewhere.find_repeats(text, *place)
        ]

    def list_secrets_at_risk(self, position: Position) -> tuple[str, ...]:
        """Return the ids of the secrets that what can be chosen of a passage may give away."""
        readable = Covered(position.file.list_readable(position.number))
        doubts = self._doubts[position.file.item.id]
        secrets = {doubt.secret for doubt in doubts if readable.touches(doubt.start, doubt.end)}
        return tuple(sorted(secrets))

    def list_secrets_in(self, position: Position) -> list[str]:
        """Return the ids of the secrets that are withheld from her in a passage."""
        within = Covered(position.passage.ranges)
        secrets = []
        for passage in self.omissions.passages:
            is_in_file = passage.item == position.file.item.id
            is_here = passage.whole or (is_in_file and within.touches(passage.start, passage.end))
            is_secret = passage.reason != LEFT_OUT and not passage.ended
            if is_here and is_secret and concerns(passage, self.audience, self.register):
                secrets.append(passage.secret_id)
        return list(dict.fromkeys(secrets))

    def find_other_names(self, file: RecordFile) -> Covered:
        """Return where a file names anybody but her, her own children and staff."""
        if file.item.id not in self._other_names:
            marks, labeller = self._load_marks(file)
            names = find_other_names(file.reading, marks, self.audience, self.register, labeller)
            self._other_names[file.item.id] = Covered(names)
        return self._other_names[file.item.id]

    def list_secret_ranges(self, position: Position) -> list[Range]:
        """Return the words that become the secret if a passage is marked as one."""
        file = position.file
        marks, labeller = self._load_marks(file)
        # She and the children are named all over the case, which tells nothing by itself.
        household = {entry.label for entry in self.register.entries if entry.is_child}
        household.add(self.audience.label)
        text = file.reading.text
        details = [
            (span.start, span.end)
            for span in label_marks(file.reading, marks, self.register, labeller)
            if span.category not in {Category.DATE, Category.STAFF}
            if not (span.category is Category.PERSON and span.entry in household)
        ]
        for place in position.passage.text_ranges:
            details += [found.span() for found in topics.GUARDED.finditer(text, *place)]
        return list_secret_ranges(text, position.passage, Covered(details))

    def quote_secret_part(self, position: Position) -> str:
        """Return those words if they are only some cells of the passage, and otherwise nothing."""
        if not any(block.cells for block in position.passage.blocks):
            return ""
        text, secret = position.file.reading.text, self.list_secret_ranges(position)
        if not list_pieces(text, position.passage.text_ranges, Covered(secret)):
            return ""
        return " ".join(text[start:end] for start, end in secret)

    def _load_marks(self, file: RecordFile) -> tuple[Sequence[Proposal], Labeller]:
        with self.units() as uow:
            stored = uow.get(CaseRegister, self.review.case)
            return find_proposals(file.item, uow), open_labels(stored, self.vault)

    @cached_property
    def _left_out_elsewhere(self) -> SentenceIndex:
        with self.units() as uow:
            versions = list_versions(self.review, uow)
            # A passage that was taken back stops the officer however short it is.
            return load_left_out(
                self.review.case, self.audience, uow, self.vault, but=versions, fewest_words=1
            )


def lacks_heading(position: Position, current: Position) -> bool:
    """Return whether her copy lacks a heading above a passage, or the first row of its table.

    Many tables do not mark their heading row. Without it, "Father | Not known" says something else.
    """
    file, passage = position.file, position.passage
    if passage.kind is not PassageKind.BODY or position.state is PassageState.WITHHELD:
        return False
    if any(file.states[heading] is PassageState.LEFT_OUT for heading in passage.headings):
        return True
    row = passage.blocks[0] if passage.blocks else None
    if row is None or len(row.cells) < _FEWEST_COLUMNS:
        return False
    first = file.first_rows[row.table]
    if first >= current.number or file.passages[first].kind is not PassageKind.BODY:
        return False
    return file.states[first] not in {PassageState.SHOWN, PassageState.PART}
