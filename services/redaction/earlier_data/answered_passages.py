"""Turns the answers that chose a relative's passages, up to release 0.7.0, into first choices.

A second reader could then give a record alone, by answering a question about each passage. What she
answered for is now what an officer starts from. The copies that were made of it stay as they are.
"""

from collections.abc import Iterator
from dataclasses import replace

from services.redaction.domain.marks.decisions import accepted_spans
from services.redaction.domain.passages.selection_records import Selection, SelectionState
from services.redaction.domain.passages.selections import (
    EVERYTHING,
    SHOWN,
    Choice,
    FileChoices,
    list_pieces,
    parse_choices,
    write_choices,
)
from services.redaction.domain.ranges import Covered
from services.redaction.domain.records import UNDER_REVIEW, CaseRegister, Item, Review, RiskAnswer
from services.redaction.domain.second_reading.residual import name_risk
from services.redaction.domain.spans import BY_SENDER
from services.redaction.handlers.approving.approved_selections import load_selections
from services.redaction.handlers.approving.board.told_work import tell_intake
from services.redaction.handlers.approving.board.work_queue import list_case_work
from services.redaction.handlers.approving.passages.unasked_copies import (
    OLDER_KINDS,
    list_asked,
    list_older_answers,
)
from services.redaction.handlers.documents.by_document import find_proposals
from services.redaction.handlers.documents.case_files import pass_over
from services.redaction.handlers.documents.selections import (
    DocumentOmissions,
    list_passages,
    store_selection,
)
from services.redaction.handlers.rules.copies.records import open_case
from services.redaction.handlers.rules.copies.today import DocumentToday, OpenedCase
from shared.domain.copies.audience import Audience
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

Range = tuple[int, int]


def list_documents(case: str, uow: UnitOfWork) -> list[str]:
    """Return the documents in use for which such an answer may be stored."""
    in_use = [key for (key,) in uow.tally(Review, ("id",), case=case, state=UNDER_REVIEW)]
    answers = uow.tally(RiskAnswer, ("document", "kind"), document=in_use)
    return sorted({document for document, kind in answers if kind in OLDER_KINDS})


def count_answers_as_chosen(case: str, uow: UnitOfWork, vault: Vault, document: str) -> None:
    """Add what was answered for to each selection of a record in which no officer has chosen."""
    review = uow.get(Review, document)
    answers = uow.tally(RiskAnswer, ("audience", "kind"), document=document, version=review.version)
    relatives = {Audience.parse(audience) for audience, kind in answers if kind in OLDER_KINDS}
    selections = load_selections(review, relatives, uow).values()
    without_officer = [selection for selection in selections if not selection.officers]
    opened = open_case(uow.get(CaseRegister, case), vault) if without_officer else None
    if opened is None:
        return
    omissions = DocumentToday(review, opened, uow).omissions
    files = [item for item in omissions.items.values() if item.state == "read"]

    for selection in without_officer:
        shown: list[Choice] = []
        for item in files:
            with pass_over(item):
                places = list(_list_answered(item, selection, omissions, opened, uow))
                shown += [Choice(item.id, *place, SHOWN) for place in places]
        if shown:
            choices = write_choices([*parse_choices(selection.choices), *shown])
            store_selection(replace(selection, choices=choices), uow)


def _list_answered(
    item: Item,
    selection: Selection,
    omissions: DocumentOmissions,
    case: OpenedCase,
    uow: UnitOfWork,
) -> Iterator[Range]:
    """Yield what was answered for in a file, and is not yet in the selection."""
    relative, for_request = Audience.parse(selection.audience), selection.for_request
    reading = omissions.open_reading(item)
    text = reading.text
    # An answer was given for a passage without what was hidden in it.
    withheld = omissions.list_withheld(item, relative, case.register, for_request=for_request)
    hidden = [(place.start, place.end) for place in withheld]
    spans = accepted_spans(find_proposals(item, uow))
    hidden += [(span.start, span.end) for span in spans if span.detector == BY_SENDER]
    not_shown = Covered(hidden)

    # Up to release 0.5.0 a question was about one paragraph.
    chosen = FileChoices.of(item.id, parse_choices(selection.choices)).shown
    already_chosen = list(chosen.list_within(*EVERYTHING))
    asked = list_asked(item, reading, relative, uow, for_request=for_request)
    paragraphs = [place for place in asked if list_pieces(text, [place], not_shown)]
    yield from list_pieces(text, paragraphs, Covered([*already_chosen, *hidden]))

    # Later it was about the rest of a passage. Trying every kind spares guessing as they did.
    answered = list_older_answers(uow.get(Review, item.document), relative, uow)
    settled = Covered([*already_chosen, *paragraphs])
    id_source = f"passage of {item.id} {relative}" if for_request else f"passage of {item.id}"
    for passage in list_passages(reading):
        rest = list_pieces(text, passage.ranges, settled)
        ids = {"p" + name_risk(id_source, kind, rest)[1:] for kind in OLDER_KINDS}
        if ids & answered:
            yield from list_pieces(text, rest, not_shown)


def announce_unchosen(case: str, uow: UnitOfWork) -> None:
    """Tell intake of the records that waited to be approved again, and now wait for an officer."""
    approved = uow.tally(
        Selection, ("document", "audience", "officers"), case=case, state=SelectionState.APPROVED
    )
    unchosen = {(document, audience) for document, audience, officers in approved if not officers}
    if not unchosen:
        return
    for work in list_case_work(case, uow):
        if any((work.review.id, audience) in unchosen for audience in work.awaiting_choice):
            tell_intake(work, uow)
