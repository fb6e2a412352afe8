"""What the page of one of the partnership's own papers shows: its lines, and the paper itself."""

import re
from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import NamedTuple

from services.redaction.domain.case_table.terms import derive_id
from services.redaction.domain.copies.comparison import apply_within
from services.redaction.domain.dates.birth_dates import DATE_AND_AGE, SAME_DAY
from services.redaction.domain.marks.decisions import in_doubt, span_of
from services.redaction.domain.marks.groups import NAMED
from services.redaction.domain.marks.term_records import FOR_CASE
from services.redaction.domain.names.uncertain_labels import is_uncertain
from services.redaction.domain.papers.date_marks import is_unasked_date
from services.redaction.domain.papers.selected_words import is_selection
from services.redaction.domain.papers.wording import find_start
from services.redaction.domain.ranges import Covered, merge_ranges
from services.redaction.domain.reading.model import Block, BlockKind
from services.redaction.domain.records import CaseRegister, Item, Proposal, ProposalState, Review
from services.redaction.domain.second_reading.file_sentences import split_paragraph
from services.redaction.domain.spans import BY_SENDER, Category, Replacement
from services.redaction.engine.copies import pipeline
from services.redaction.engine.papers.lines import DATES, LineKind, Need
from services.redaction.handlers.approving.copies.edition_plans import FilePlans
from services.redaction.handlers.building.editions import reserved_labels
from services.redaction.handlers.documents.labels import open_labels, proposal_labels
from services.redaction.handlers.documents.recipients.record_dates import apply_to_file
from services.redaction.handlers.rules.papers.marks import find_printed, load_paper_file
from services.redaction.handlers.rules.papers.typed_wordings import open_typed
from services.redaction.web.desk import Desk
from shared.domain.calendar import local_date
from shared.domain.copies.audience import Audience, name_audiences
from shared.ports.vault import Actor
from shared.text.date_lists import read_dates
from shared.web.access.guard import identity

Range = tuple[int, int]
OFFER, OWN, PASS = "offer", "own", "pass"
"""The answers that a line can have."""
_INITIALS = re.compile(r", (?:[A-Z]\.? ?)+")


class Sentence(NamedTuple):
    """A sentence, parted around the words that a line is about."""

    before: str
    words: str
    after: str


class Piece(NamedTuple):
    """Some of the author's words. ``instead`` is what replaces them, if all copies agree on it."""

    words: str
    is_changed: bool = False
    instead: str = ""


class AuthorsParagraph(NamedTuple):
    """A block exactly as the author wrote it, in pieces that say whether any copy changes them."""

    id: str
    item: str
    block: Block
    pieces: Sequence[Piece]


@dataclass(frozen=True, slots=True)
class Place:
    """One mention: the author's sentence, and how it will read, by the recipients who read so."""

    written: Sentence
    readings: dict[str, Sentence]


@dataclass(frozen=True, slots=True)
class Field:
    """A box for typed words. A line has one for each way in which the author wrote its words."""

    key: str
    written: str
    typed: str
    marks: Sequence[Proposal]

    @property
    def name(self) -> str:
        """The box's name in the form."""
        return f"wording-{self.key}"


@dataclass(frozen=True, slots=True)
class Line:
    """One person, place, number or day, with all its mentions in a file."""

    id: str
    need: Need
    marks: Sequence[Proposal]
    answer: str
    """Empty until all its mentions have the same one."""
    offers: dict[str, str]
    """The wording on offer, by the recipients who would read it."""
    fields: Sequence[Field]
    places: Sequence[Place]
    is_day: bool
    may_be_coming: bool
    has_detail: bool

    @property
    def words(self) -> str:
        """The words as the author first wrote them."""
        return self.places[0].written.words

    @property
    def has_pass(self) -> bool:
        """Whether any of its mentions is passed, perhaps in an earlier draft."""
        return any(mark.state is ProposalState.REJECTED for mark in self.marks)

    @property
    def is_selection(self) -> bool:
        """Whether the officer selected its words. All that is on offer is then to remove them."""
        return is_selection(self.marks[0])

    @property
    def needs_wording(self) -> bool:
        """Whether Lockgate has no words to offer, but only a note such as "[Mother or Aunt?]"."""
        notes = (offer.strip("[]") for offer in self.offers.values())
        return any(is_uncertain(note) or note == DATE_AND_AGE for note in notes)

    def list_open(self) -> list[Proposal]:
        """Return the mentions that nobody has answered."""
        return [mark for mark in self.marks if mark.state is ProposalState.OPEN]


class CheckedFile:
    """One file of a paper, as some recipients will read it."""

    def __init__(self, desk: Desk, review: Review, item: Item, readers: Sequence[Audience]) -> None:
        self._review = review
        self.item, self.reading = item, desk.reading(item)
        self.text = self.reading.text
        with desk.units() as uow:
            record = uow.get(CaseRegister, review.case)
        stored_register = desk.open_register(record)
        with desk.units() as uow:
            self.register = apply_to_file(stored_register, item, uow)
            self._file = load_paper_file(review, item, self.text, self.register, uow, desk.vault)
            self._typed = {
                (wording.start, wording.end): (wording, words)
                for wording, words in open_typed(item, uow, desk.vault).items()
            }
        actor = Actor(identity().actor, "register")
        plans = FilePlans(item, self.reading, desk.units, desk.vault, actor, self.register)
        self._plans = {reader: plans.plan(reader, open_too=True) for reader in readers}
        self._printed = find_printed(self.reading)

        self.copies: dict[Audience, list[Replacement]] = {}
        """What each reader's copy writes in place of what, if every open line takes its offer."""
        for reader, plan in self._plans.items():
            labeller = reserved_labels(item.case, self.reading, plan, desk.units, desk.vault)
            self.copies[reader] = pipeline.write_as_published(self.reading, plan, labeller)
        with desk.units() as uow:
            # The labels that this gives to passed names are not stored.
            self._labeller = open_labels(uow.get(CaseRegister, item.case), desk.vault)

    @cached_property
    def _offers(self) -> dict[Audience, list[Replacement]]:
        """The copies that would be made if every line took its offer."""
        passed = [span_of(mark) for mark in self._needs if mark.state is ProposalState.REJECTED]
        return {
            reader: pipeline.write_as_published(
                self.reading,
                replace(plan, spans=sorted([*plan.spans, *passed]), wordings=()),
                self._labeller,
            )
            for reader, plan in self._plans.items()
        }

    @cached_property
    def _needs(self) -> dict[Proposal, Need]:
        """Every mark that needs a person or changes the author's words, in order."""
        needs = {}
        for mark in sorted(self._file.marks, key=lambda mark: (mark.start, mark.end)):
            if mark.detector == BY_SENDER:
                continue
            need = self._file.find_need(mark)
            if need is None and mark.state is not ProposalState.REJECTED:
                kind = LineKind.EXACT_DAY if mark.category in DATES else LineKind.OTHER_NAME
                need = Need(
                    kind,
                    "It was redacted in the workbench, or suggested by an earlier version of "
                    "Lockgate",
                )
            if need:
                needs[mark] = need
        return needs

    def list_withheld(self) -> list[Proposal]:
        """Return the open marks in words that all these readers lack: withheld, or selected."""
        return [
            mark
            for mark in self._needs
            if mark.state is ProposalState.OPEN and self._is_withheld_from_all(mark)
        ]

    @cached_property
    def _selections(self) -> list[Proposal]:
        accepted = (mark for mark in self._file.marks if mark.state is ProposalState.ACCEPTED)
        return [mark for mark in accepted if is_selection(mark)]

    def _is_withheld_from_all(self, mark: Proposal) -> bool:
        for selection in self._selections:
            is_inside = selection.start <= mark.start and mark.end <= selection.end
            if is_inside and (selection.start, selection.end) != (mark.start, mark.end):
                return True
        return all(
            Covered((gap.start, gap.end) for gap in plan.withheld).holds(mark.start, mark.end)
            for plan in self._plans.values()
        )

    @cached_property
    def _births_by_date(self) -> dict[Proposal, Proposal]:
        """For each ordinary date that is the day of a birth, the mark that says so."""
        marks = self._file.marks
        births = {(mark.start, mark.end): mark for mark in marks if mark.label == SAME_DAY}
        dates = (mark for mark in marks if mark.category == Category.DATE)
        return {
            date: births[date.start, date.end] for date in dates if (date.start, date.end) in births
        }

    def list_dates_under(self, answered: Collection[Proposal]) -> list[Proposal]:
        """Return the ordinary dates that take the answer of these marks, as the same words."""
        return [
            date
            for date, birth in self._births_by_date.items()
            if birth in answered
            if date.state is ProposalState.OPEN or date.decided_by not in {"", FOR_CASE}
        ]

    def _needs_showing(self, mark: Proposal) -> bool:
        if self._is_withheld_from_all(mark):
            return False
        if birth := self._births_by_date.get(mark):
            # The birth's line answers for both, unless a recipient was added after its answer.
            return mark.state is ProposalState.OPEN and birth.state is not ProposalState.OPEN
        if not self._printed.touches(mark.start, mark.end):
            return mark.state is ProposalState.OPEN
        if mark.state is not ProposalState.ACCEPTED:
            return True
        # A relative's own name in her letter counts as taken out, and stays as written for her.
        changed = (_list_changes(copy, mark.start, mark.end) for copy in self.copies.values())
        return mark.decided_by not in {"", FOR_CASE} or any(changed)

    # --- lines ----------------------------------------------------------------------------------
    def list_lines(self) -> list[Line]:
        """Return the lines, in the order of their first mentions."""
        marks = [mark for mark in self._needs if self._needs_showing(mark)]
        # Passed names are labelled too, only to tell which mentions are of one person.
        as_open = [replace(mark, state=ProposalState.OPEN) for mark in marks]
        labels = proposal_labels(self.text, as_open, self.register, self._labeller)
        groups: dict[tuple[object, ...], list[Proposal]] = defaultdict(list)
        for mark in marks:
            groups[self._needs[mark], self._identify(mark, labels[mark.id])].append(mark)
        joined: list[list[Proposal]] = []
        for group in groups.values():
            if joined and self._is_one_name(joined[-1], group):
                joined[-1] += group
            else:
                joined.append(group)
        return [self._make_line(group) for group in joined]

    def _is_one_name(self, first: Sequence[Proposal], second: Sequence[Proposal]) -> bool:
        """Return whether detectors have cut one name in two, as in "Pierce, M.C." in a citation."""
        if len(first) != 1 or len(second) != 1:
            return False
        before, after = first[0], second[0]
        are_names = {before.category, after.category} <= NAMED
        is_unknown = self._needs[before] == self._needs[after] == Need(LineKind.OTHER_NAME)
        rest = self.text[before.end : after.end]
        is_joined = before.end + 1 == after.start and rest.startswith(" ")
        return are_names and is_unknown and (is_joined or bool(_INITIALS.fullmatch(rest)))

    def _identify(self, mark: Proposal, label: str) -> object:
        """Return what is the same for all mentions of one person, place, number or day."""
        if is_selection(mark):
            return mark.start, mark.end
        if mark.entry or mark.candidates:
            # "Hope" may be the child in one sentence, and a word in the next.
            return mark.start if in_doubt(mark) else (mark.entry, mark.category)
        if mark.category in NAMED:
            return label
        if mark.category in DATES:
            days = tuple(found.read for found in read_dates(self.text[mark.start : mark.end]))
            return days or mark.fingerprint
        return mark.fingerprint

    def _make_line(self, marks: Sequence[Proposal]) -> Line:
        first = marks[0]
        line_id = derive_id(first.id)[:12]
        answers = {self._find_answer(mark) for mark in marks}
        offers: dict[str, list[str]] = defaultdict(list)
        for reader, copy in self._offers.items():
            changes = _list_changes(copy, *self._list_places(marks)[0])
            offers[" ".join(change.text for change in changes)].append(str(reader))
        typed = [self._typed[m.start, m.end][0] for m in marks if self._find_answer(m) == OWN]
        is_day = first.category in DATES
        handed_in = local_date(self._review.received_at)
        need = self._needs[first]
        return Line(
            id=line_id,
            need=need,
            marks=marks,
            answer=answers.pop() if len(answers) == 1 else "",
            offers={name_audiences(readers): offer for offer, readers in offers.items()},
            fields=list(self._list_fields(line_id, marks)),
            places=[self._describe_place(*place) for place in self._list_places(marks)],
            is_day=is_day,
            may_be_coming=self._file.may_be_deadline(first, handed_in),
            has_detail=any(wording.has_detail for wording in typed),
        )

    def _find_answer(self, mark: Proposal) -> str:
        if self.register.exact_dates_for and is_unasked_date(mark):
            return ""
        if mark.state is ProposalState.ACCEPTED:
            return OWN if (mark.start, mark.end) in self._typed else OFFER
        return PASS if mark.state is ProposalState.REJECTED else ""

    def _list_fields(self, line_id: str, marks: Sequence[Proposal]) -> Iterator[Field]:
        by_words: dict[str, list[Proposal]] = defaultdict(list)
        for mark in marks:
            start = find_start(self.text, mark.start, mark.category)
            opening = self.text[start : mark.start].lower()
            by_words[opening + " ".join(self.text[mark.start : mark.end].split())].append(mark)
        for number, (written, alike) in enumerate(by_words.items(), 1):
            _, typed = self._typed.get((alike[0].start, alike[0].end), (None, ""))
            yield Field(f"{line_id}-{number}", written, typed, alike)

    def _list_places(self, marks: Sequence[Proposal]) -> list[Range]:
        """Return the mentions of a line. The halves of one name are one."""
        if self._is_one_name(marks[:1], marks[1:]):
            return [(marks[0].start, marks[1].end)]
        return [(mark.start, mark.end) for mark in marks]

    def _describe_place(self, start: int, end: int) -> Place:
        first, last = self._find_sentence(start, end)
        written = self._part((), first, start, end, last)
        readers: dict[Sentence, list[str]] = defaultdict(list)
        for reader, copy in self.copies.items():
            # A wording may take the word before it along, and a withheld passage far more.
            changes = _list_changes(copy, start, end)
            opening = max(first, min([start, *(change.start for change in changes)]))
            closing = min(last, max([end, *(change.end for change in changes)]))
            readers[self._part(copy, first, opening, closing, last)].append(str(reader))
        return Place(written, {name_audiences(whom): read for read, whom in readers.items()})

    def _find_sentence(self, start: int, end: int) -> Range:
        """Return the sentences that a place touches. A row of a table counts as one."""
        first, last = start, end
        for block in self.reading.blocks:
            if block.start < end and start < block.end:
                whole = (block.start, block.end)
                pieces = [whole] if block.cells else split_paragraph(self.reading, *whole)
                for piece_start, piece_end in pieces:
                    if piece_start < end and start < piece_end:
                        first, last = min(first, piece_start), max(last, piece_end)
        return first, last

    def _part(
        self, copy: Sequence[Replacement], first: int, start: int, end: int, last: int
    ) -> Sentence:
        pieces = ((first, start), (start, end), (end, last))
        return Sentence(*(apply_within(self.text, copy, *p).replace("\t", " | ") for p in pieces))

    # --- the rest -------------------------------------------------------------------------------
    def list_reworded(self) -> list[Range]:
        """Return the places for which an officer typed other words."""
        return list(self._typed)

    def quote(self, start: int, end: int, reader: Audience) -> Sentence:
        """Return the sentence around a place, as a reader will read it."""
        first, last = self._find_sentence(start, end)
        return self._part(self.copies[reader], first, start, end, last)

    @cached_property
    def _printed_blocks(self) -> list[Block]:
        blocks = []
        for block in self.reading.blocks:
            is_printed = self._printed.touches(block.start, block.end)
            has_words = bool(self.text[block.start : block.end].strip())
            if block.kind is not BlockKind.PART and is_printed and has_words:
                blocks.append(block)
        return blocks

    def name_paragraph(self, start: int, end: int) -> str:
        """Return the page's id for the first paragraph of a place; nothing if it is not printed."""
        for block in self._printed_blocks:
            if block.start < end and start < block.end:
                return self._name_block(block)
        return ""

    def _name_block(self, block: Block) -> str:
        return f"text-{self.item.path.replace('.', '-')}-{block.start}"

    def list_authors_paragraphs(self) -> Iterator[AuthorsParagraph]:
        """Yield the author's own text, as far as a copy prints it."""
        places = [(place.start, place.end) for copy in self.copies.values() for place in copy]
        changed = list(merge_ranges(places))
        for block in self._printed_blocks:
            pieces, reached = [], block.start
            for start, end in changed:
                first, last = max(start, block.start), min(end, block.end)
                if first < last:
                    instead = self._find_common_wording(start, end) if last == end else ""
                    pieces.append(Piece(self.text[reached:first]))
                    pieces.append(Piece(self.text[first:last], is_changed=True, instead=instead))
                    reached = last
            pieces.append(Piece(self.text[reached : block.end]))
            yield AuthorsParagraph(self._name_block(block), self.item.id, block, pieces)

    def _find_common_wording(self, start: int, end: int) -> str:
        wordings = {apply_within(self.text, copy, start, end) for copy in self.copies.values()}
        return wordings.pop() if len(wordings) == 1 else ""


def _list_changes(copy: Sequence[Replacement], start: int, end: int) -> list[Replacement]:
    return [place for place in copy if place.start < end and start < place.end]
