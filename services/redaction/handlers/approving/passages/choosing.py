"""What an officer does on a record for one relative: show, leave out, mark a secret, and submit.

None of it touches the document's own state, so professionals' copies neither close nor wait.
"""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace

from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.passages.selection_records import Selection, SelectionState
from services.redaction.domain.passages.selections import (
    SHOWN,
    Choice,
    list_pieces,
    replace_choices,
    write_choices,
)
from services.redaction.domain.ranges import Covered
from services.redaction.domain.records import Edition, Review, ReviewState
from services.redaction.domain.withholding.withheld import LEFT_OUT
from services.redaction.handlers.approving.board.allocation import choose_recipients
from services.redaction.handlers.approving.board.told_work import tell_intake
from services.redaction.handlers.approving.board.waiting_work import announce_newly_waiting
from services.redaction.handlers.approving.board.work_queue import (
    list_work_on,
    work_on,
)
from services.redaction.handlers.approving.passages.relatives_copies import gather_approved
from services.redaction.handlers.approving.passages.relatives_record import (
    PassageState,
    Position,
    RelativesRecord,
)
from services.redaction.handlers.approving.passages.stops import list_stops
from services.redaction.handlers.documents.copies.withdrawals import LIVE
from services.redaction.handlers.documents.recipients.choices import list_chosen
from services.redaction.handlers.documents.selections import store_selection
from services.redaction.handlers.rules.passages.left_out import index_left_out
from services.redaction.handlers.rules.reconciling import compare_copies
from services.redaction.handlers.rules.withholding.secret_origins import announce_secrets
from shared.domain.copies.audience import AudienceKind
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry

Range = tuple[int, int]

REASONS_TO_LEAVE_OUT = (LEFT_OUT, "third-party", "privilege", "proceedings", "harm")
"""What a subject access requester's passage can be left out for."""
SECRET_REASONS = ("informant", "whereabouts", "disclosure", "police")


def choose(position: Position, ranges: Iterable[Range], verdict: str) -> list[Choice]:
    """Return the same verdict on some ranges of a passage's file."""
    return [Choice(position.file.item.id, start, end, verdict) for start, end in ranges]


def check_reason(record: RelativesRecord, reason: str) -> str:
    """Return the verdict for what is left out. Raises Invalid ``reason-needed``."""
    if not record.for_request:
        return LEFT_OUT
    if reason not in REASONS_TO_LEAVE_OUT:
        raise Invalid("reason-needed", "Choose why it is left out. A requester has a right to know")
    return reason


def require_stops_seen(record: RelativesRecord, position: Position, seen: Collection[str]) -> None:
    """Raise Invalid ``passage-hinted`` if a passage has a stop whose id is not among ``seen``."""
    for stop in list_stops(record, position):
        if stop.id not in seen:
            raise Invalid(
                "passage-hinted",
                "Not shown yet. Read why Lockgate stopped at this passage, then decide",
            )


def show(
    record: RelativesRecord,
    position: Position,
    *,
    despite_hints: bool,
    stops_seen: Collection[str],
) -> list[Choice]:
    """Return the choices that show a passage.

    Only ``despite_hints`` passes the ``stops_seen``, or shows the rest of a passage that was cut.
    Raises Invalid ``passage-hinted``.
    """
    if position.is_heading and position.state is not PassageState.LEFT_OUT:
        return []  # It is shown with whatever is chosen under it.
    is_settled = position.state in {PassageState.SHOWN, PassageState.WITHHELD}
    if is_settled or (position.state is PassageState.PART and not despite_hints):
        return []
    require_stops_seen(record, position, stops_seen if despite_hints else ())
    return choose(position, position.file.list_readable(position.number), SHOWN)


def show_parts(position: Position, chosen: Collection[Range], verdict: str) -> list[Choice]:
    """Return the choices that show these of a passage's parts, and leave out the rest.

    Raises Invalid ``parts-missing``.
    """
    file = position.file
    parts = file.list_parts(position.number)
    left_out = [part for part in parts if part not in chosen]
    if position.is_heading or len(left_out) in {0, len(parts)}:
        raise Invalid("parts-missing", "Tick some of the parts, but not all")
    text = file.reading.text
    shown = list_pieces(text, file.list_readable(position.number), Covered(left_out))
    rest = list_pieces(text, position.passage.ranges, Covered(shown))
    return [*choose(position, shown, SHOWN), *choose(position, rest, verdict)]


def leave_out(position: Position, verdict: str) -> list[Choice]:
    """Return the choices that leave out a passage, whatever was said of it before."""
    return choose(position, position.passage.ranges, verdict)


def leave_out_undecided(positions: Iterable[Position], verdict: str) -> list[Choice]:
    """Return the choices that leave out what nobody has decided of some passages.

    A heading among them goes too, unless it is in her copy already.
    """
    choices = []
    for position in positions:
        if not position.is_heading:
            choices += choose(position, position.file.list_undecided(position.number), verdict)
        elif position.state is PassageState.UNDECIDED:
            choices += leave_out(position, LEFT_OUT)
    return choices


@dataclass(frozen=True, slots=True)
class Changes:
    """Stores what one person does to a record's selection, in her transaction."""

    record: RelativesRecord
    person: str
    uow: UnitOfWork

    def choose(self, new: Sequence[Choice]) -> None:
        """Store an officer's choices. The selection then waits for her to submit it."""
        if changed := self._apply(new):
            self.store(self._as_officers(changed))

    def leave_out_more(self, new: Sequence[Choice]) -> None:
        """Store what a second reader leaves out. The selection still waits for her."""
        assert all(choice.verdict != SHOWN for choice in new)
        if changed := self._apply(new):
            self.store(changed)

    def undo(self, *, as_officer: bool) -> None:
        """Take back this person's last change. Raises Conflict ``nothing-to-undo``."""
        selection = self.record.selection
        if selection.changed_by != self.person or selection.choices_before is None:
            raise Conflict("nothing-to-undo", "There is nothing to undo")
        undone = replace(selection, choices=selection.choices_before, choices_before=None)
        self.store(self._as_officers(undone) if as_officer else undone)

    def submit(self) -> None:
        """Leave out whatever was not chosen, and hand the selection to a second reader.

        A relative for whom nothing is chosen is taken off the document instead. Raises Invalid
        ``passages-undecided`` while a requester's copy has a passage that nobody decided.
        """
        record, uow = self.record, self.uow
        undecided = [position for position in record.positions if position.needs_decision]
        if undecided and record.for_request:
            raise Invalid(
                "passages-undecided",
                "For a subject access request, you must decide every passage. Still to decide: "
                f"{len(undecided)}",
            )
        choices = replace_choices(record.choices, leave_out_undecided(undecided, LEFT_OUT))
        submitted = replace(
            self._as_officers(record.selection),
            state=SelectionState.SUBMITTED,
            choices=write_choices(choices),
            was_submitted=True,
            choices_before=None,
            sealed_note=b"",
        )
        review, audience = record.review, str(record.audience)
        before = list_work_on(review.case, [review.id], uow)
        self.store(submitted)
        is_for_her = record.for_request or has_anything_shown(record)
        if is_for_her == (audience in list_chosen(review, uow)):
            announce_newly_waiting(review.case, before, uow)
        else:
            choose_recipients(
                review.case,
                [review.id],
                [audience],
                give=is_for_her,
                person=self.person,
                uow=uow,
                vault=record.vault,
            )
        self.log("passages-chosen")

    def store(self, selection: Selection) -> None:
        """Store a changed selection, and close the copies that show what it now leaves out."""
        record, uow = self.record, self.uow
        review = record.review
        is_handed_on = selection.state is not SelectionState.CHOOSING
        is_reopened = record.selection.state is not SelectionState.CHOOSING and not is_handed_on
        selection = replace(selection, approved=gather_approved(record, uow))
        store_selection(selection, uow)
        record.use(uow.get(Selection, selection.id))

        # Professionals' copies do not depend on it, so they are not even compared.
        readers = [str(record.audience), str(AudienceKind.PUBLIC)]
        at_stake = set()
        if uow.count(Edition, document=review.id, audience=readers, state=LIVE):
            at_stake.add(review.id)
        at_stake |= self._index_left_out()
        if at_stake:
            compare_copies(review.case, at_stake, uow, record.vault)
        if is_reopened and review.state is ReviewState.SUBMITTED:
            # She is at the screen, so she needs no email.
            tell_intake(work_on(review, uow), uow)

    def log(self, kind: str) -> None:
        """Put on the case's log who handed the selection on, or back."""
        record = self.record
        facts: dict[str, str | int] = {
            "actor": self.person,
            "document": record.review.id,
            "audience": str(record.audience),
        }
        record.vault.log(LogEntry(new_id("change"), kind, record.review.case, facts))

    def _index_left_out(self) -> set[str]:
        """Store what the selection leaves out. Return the documents that may repeat what is new."""
        record, uow = self.record, self.uow
        case, selection = record.review.case, record.selection
        readings = {file.item: file.reading for file in record.files}
        if not index_left_out(selection, readings, uow, record.vault, record.register):
            return set()
        announce_secrets(case, uow, own_roles=False)  # Typed text is checked again.
        papers = uow.tally(Review, ("id",), case=case, agency=PARTNERSHIP)
        # Her records are compared only if their stamps say that something was taken back.
        hers = uow.tally(Edition, ("document",), case=case, audience=selection.audience, state=LIVE)
        return {document for (document,) in [*papers, *hers]}

    def _apply(self, new: Sequence[Choice]) -> Selection | None:
        """Return the selection with these choices, or None if they change nothing."""
        selection = self.record.selection
        choices = write_choices(replace_choices(self.record.choices, new))
        if choices == selection.choices:
            return None
        return replace(
            selection, choices=choices, choices_before=selection.choices, changed_by=self.person
        )

    def _as_officers(self, selection: Selection) -> Selection:
        officers = tuple(sorted({*selection.officers, self.person}))
        return replace(selection, state=SelectionState.CHOOSING, officers=officers)


def has_anything_shown(record: RelativesRecord) -> bool:
    """Return whether her copy would hold any word or picture of the record."""
    shown = {PassageState.SHOWN, PassageState.PART}
    return any(position.state in shown for position in record.positions)
