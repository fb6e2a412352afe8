"""Relatives' copies that an earlier release made with a passage that nobody was asked about.

They are paused until an officer and a second reader have chosen their passages. The manager is told
of them once, and may close them. Where the source is destroyed, she may open one again instead.
"""

from collections import defaultdict
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace

from services.redaction.domain.copies.approved import ApprovedCopy
from services.redaction.domain.passages.selection_records import Selection, SelectionState
from services.redaction.domain.passages.selections import SHOWN, parse_choices, write_choices
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.records import Edition, Item, Review, RiskAnswer
from services.redaction.domain.second_reading.residual import name_risk
from services.redaction.engine.recipients.paragraphs import list_paragraphs
from services.redaction.handlers.approving.board.allocation import choose_recipients
from services.redaction.handlers.approving.board.told_work import tell_intake, tell_officers
from services.redaction.handlers.approving.board.work_queue import list_case_work
from services.redaction.handlers.documents.case_files import SEARCHER, pass_over
from services.redaction.handlers.documents.copies.withdrawals import LIVE, withdraw_edition
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.handlers.reading.destroyed_files import list_destroyed
from services.redaction.handlers.rules.reconciling import compare_copies
from shared.domain.copies.audience import Audience
from shared.domain.copies.closing_reasons import ClosingReason
from shared.domain.errors import Conflict
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import LogEntry, Vault
from shared.sealed.sealed_text import ignore_destroyed_key

Range = tuple[int, int]

OLDER_KINDS = (
    "reported-speech",
    "other-person",
    "sensitive-matter",
    "subject-unknown",
    "about-a-child",
    "about-another",
    "about-both",
)
"""The guesses under which releases up to 0.7.0 asked about a passage. An answer's id has one."""


@dataclass(frozen=True, slots=True)
class UnaskedCopy:
    """One relative's copy of one record, with the live edition of each of its files."""

    selection: Selection
    editions: Sequence[Edition]


def list_unasked_copies(case: str, uow: UnitOfWork) -> list[UnaskedCopy]:
    """Return those of a case that are not closed."""
    selections = uow.find(Selection, case=case, has_unasked=True, order_by="id")
    if not selections:
        return []
    requesters_copies = uow.tally(ApprovedCopy, ("id",), case=case, for_requester=True)
    live = defaultdict(list)
    for edition in uow.find(Edition, case=case, state=LIVE, order_by="item"):
        for_request = (edition.id,) in requesters_copies
        live[edition.document, edition.version, edition.audience, for_request].append(edition)

    copies = []
    for selection in selections:
        key = (selection.document, selection.version, selection.audience, selection.for_request)
        if key in live:
            copies.append(UnaskedCopy(selection, live[key]))
    return copies


def list_without_source(case: str, units: UnitOfWorkFactory, vault: Vault) -> set[str]:
    """Return the documents of a case of which no copy can be made again."""
    return {item.document for item in list_destroyed(case, units, vault)}


def close_unasked_copies(
    case: str,
    selections: Collection[str],
    without_source: Collection[str],
    *,
    person: str,
    uow: UnitOfWork,
    vault: Vault,
) -> int:
    """Close those listed copies whose selections have these ids, and return how many they were.

    Each then waits for an officer, unless its document is ``without_source``. Only what a second
    reader answered still counts as chosen.
    """
    copies = [copy for copy in list_unasked_copies(case, uow) if copy.selection.id in selections]
    for copy in copies:
        selection = copy.selection
        for edition in copy.editions:
            withdraw_edition(edition, ClosingReason.PASSAGE_UNASKED, uow)
        uow.save(_forget_unasked(selection, uow, vault))
        document, audience = selection.document, selection.audience
        facts: dict[str, str | int] = {"actor": person, "document": document, "audience": audience}
        vault.log(LogEntry(new_id("change"), "unasked-copy-closed", case, facts))
        if document in without_source:
            # Nobody can choose passages in it, so it must not wait for an officer for ever.
            choose_recipients(
                case, [document], [audience], give=False, person=person, uow=uow, vault=vault
            )

    # What an officer's selection does not show stays out of the public's copy too.
    if chosen_in := {copy.selection.document for copy in copies if copy.selection.officers}:
        compare_copies(case, chosen_in, uow, vault)
    closed = {copy.selection.document for copy in copies}
    changed = [work for work in list_case_work(case, uow) if work.review.id in closed]
    for work in changed:
        if not work.waits_for_officer:
            tell_intake(work, uow)
    tell_officers([work for work in changed if work.to_choose], uow)
    return len(copies)


def reopen_unasked_copy(
    case: str,
    selection_id: str,
    without_source: Collection[str],
    *,
    person: str,
    uow: UnitOfWork,
    vault: Vault,
) -> None:
    """Let a relative read a listed copy as it is. Raises Conflict if its source is kept."""
    copies = [copy for copy in list_unasked_copies(case, uow) if copy.selection.id == selection_id]
    if not copies or copies[0].selection.document not in without_source:
        raise Conflict(
            "passages-unchosen",
            "This copy is closed, or its original is still kept. A redaction officer and a second "
            "reader must choose its passages.",
        )
    selection = copies[0].selection
    uow.save(replace(selection, has_unasked=False))
    facts: dict[str, str | int] = {
        "actor": person,
        "document": selection.document,
        "audience": selection.audience,
    }
    vault.log(LogEntry(new_id("change"), "unasked-copy-reopened", case, facts))
    compare_copies(case, [selection.document], uow, vault)


def _forget_unasked(selection: Selection, uow: UnitOfWork, vault: Vault) -> Selection:
    """Return a selection that waits for an officer, and shows nothing that went unasked."""
    choices = parse_choices(selection.choices)
    kept = [choice for choice in choices if choice.verdict != SHOWN]
    shown = [choice for choice in choices if choice.verdict == SHOWN]
    audience = Audience.parse(selection.audience)
    for item in uow.find(Item, id=sorted({choice.item for choice in shown})):
        with pass_over(item), ignore_destroyed_key():
            reading = open_reading(item, vault, SEARCHER)
            asked = Covered(
                list_asked(item, reading, audience, uow, for_request=selection.for_request)
            )
            kept += [
                choice._replace(start=start, end=end)
                for choice in shown
                if choice.item == item.id
                for start, end in asked.list_within(choice.start, choice.end)
            ]
    return replace(
        selection,
        state=SelectionState.CHOOSING,
        choices=write_choices(kept),
        choices_before=None,
        confirmed=(),
        has_unasked=False,
    )


def list_asked(
    item: Item, reading: Reading, audience: Audience, uow: UnitOfWork, *, for_request: bool
) -> list[Range]:
    """Return the paragraphs of a file that a second reader answered for, up to release 0.5.0."""
    answered = list_older_answers(uow.get(Review, item.document), audience, uow)
    if not answered:
        return []
    id_source = f"{item.id} {audience}" if for_request else item.id
    paragraphs = [(block.start, block.end) for block in list_paragraphs(reading)]
    return [
        paragraph
        for paragraph in paragraphs
        if any(name_risk(id_source, kind, [paragraph]) in answered for kind in OLDER_KINDS)
    ]


def list_older_answers(review: Review, audience: Audience, uow: UnitOfWork) -> set[str]:
    """Return the ids of the questions about passages that were answered for a relative."""
    answers = uow.tally(
        RiskAnswer,
        ("risk", "kind"),
        document=review.id,
        version=review.version,
        audience=str(audience),
    )
    return {risk for risk, kind in answers if kind in OLDER_KINDS}
