"""Withholding a passage from chosen recipients, and giving it back.

The officer withholds while a document is open. The second reader may withhold more while it waits
for them, and take back only that: so nobody alone shows a recipient what another person withheld.
"""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import asdict, replace

from services.redaction.domain.records import (
    UNDER_REVIEW,
    Review,
    ReviewState,
)
from services.redaction.domain.second_reading.records import Approval
from services.redaction.domain.withholding.secret_records import LiftRequest, SecretSearch
from services.redaction.domain.withholding.withheld import (
    EVERY_RELATIVE,
    LEFT_OUT,
    REASONS,
    TO_THE_END,
    LiftedPassage,
    Passage,
    concerns,
    is_kept_from,
    list_unnamed,
)
from services.redaction.handlers.deciding.withholding.lifting import (
    end_earlier_versions,
    list_versions,
    note_request,
    require_none_held,
    require_readable,
)
from services.redaction.handlers.documents.recipients.relatives import list_relatives
from services.redaction.handlers.documents.recipients.requesters import list_requesters
from services.redaction.handlers.documents.reviews import current_items
from services.redaction.handlers.documents.withheld_passages import passages_of
from services.redaction.handlers.rules.reconciling import compare_copies
from services.redaction.handlers.rules.withholding.secret_origins import (
    find_origins,
    list_withheld,
)
from shared.domain.copies.audience import Audience
from shared.domain.errors import Conflict, Invalid
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork

MOST_AUDIENCES = 50


def withhold(
    passage_id: str,
    document: str,
    *,
    item: str = "",
    start: int = 0,
    end: int = 0,
    whole: bool = False,
    audiences: Sequence[str | Audience],
    reason: str,
    person: str,
    uow: UnitOfWork,
    clock: Clock,
    at_approval: bool = False,
    shown_to: Sequence[str] | None = None,
) -> int:
    """Withhold a range of a file, or the whole document; return 0 if it was done already.

    Editions that these audiences have, or are about to get, are withdrawn at once. If one of them
    is a relative, it is withheld from all relatives but those ``shown_to``: by default, the others
    who are on the case now.

    Raises Conflict ``review-not-open``; Invalid ``withhold-reason``, ``withhold-audiences``,
    ``audience-unknown``, ``item-missing`` or ``passage-range``.
    """
    review = _changeable(document, uow, at_approval=at_approval)
    if reason not in REASONS:
        raise Invalid("withhold-reason", "Choose why it is withheld.")
    if not 0 < len(audiences) <= MOST_AUDIENCES:
        raise Invalid("withhold-audiences", "Choose whom it is withheld from.")
    named = {
        one if one == EVERY_RELATIVE else str(Audience.parse(one)) for one in map(str, audiences)
    }
    files = [one.id for one in current_items(review, uow) if one.state == "read"]
    if whole and files:
        item, start, end = files[0], 0, 0
    if item not in files:
        raise Invalid("item-missing", "There is no such file in this document.")
    if not whole and not 0 <= start < end <= TO_THE_END:
        raise Invalid("passage-range", "Choose the words to withhold.")
    if uow.count(Passage, id=passage_id):
        return 0
    relatives = list_relatives(review.case, uow) if shown_to is None else shown_to
    passage = Passage(
        passage_id, item, document, review.case, review.version, start, end, whole,
        tuple(sorted(named)), reason, person, clock.now(), at_approval,
        shown_to=list_unnamed(named, relatives),
        for_request=_names_requester(review.case, named, uow) or None,
    )  # fmt: skip
    passage = _resume_if_stopped(passage, uow)
    uow.add(passage)
    compare_copies(review.case, [document], uow)
    return 1


def _names_requester(case: str, audiences: Collection[str], uow: UnitOfWork) -> bool:
    return any(is_kept_from(audiences, requester) for requester in list_requesters(case, uow))


def _resume_if_stopped(passage: Passage, uow: UnitOfWork) -> Passage:
    """Return the passage as it was before an officer stopped it, if this is her Undo.

    As a new passage it would count as never approved, and she could then end it alone.
    """
    for stopped in uow.find(LiftedPassage, id=passage.id):
        if _get_place(stopped) != _get_place(passage):
            raise Conflict("passage-changed", "Another passage has this key.")
        uow.remove(LiftedPassage, stopped.id)
        uow.remove(LiftRequest, stopped.secret_id)
        return Passage(**asdict(stopped))
    return passage


def _get_place(passage: Passage) -> tuple[object, ...]:
    if passage.whole:
        return passage.document, passage.version
    return passage.item, passage.start, passage.end


def unwithhold(
    document: str, passage_id: str, *, person: str, uow: UnitOfWork, at_approval: bool = False
) -> Passage:
    """Stop withholding a passage and return it. Editions show it once they are approved again.

    One that was approved stays withheld in the rest of the case until a second reader agrees.
    Raises Conflict ``review-not-open`` or ``passage-closed``; Invalid ``passage-missing``.
    """
    review = _changeable(document, uow, at_approval=at_approval)
    found = uow.find(Passage, id=passage_id, document=document, version=review.version)
    if not found:
        raise Invalid("passage-missing", "This passage is not withheld in this document.")
    passage = found[0]
    require_readable(passage, uow)
    if passage.implied:
        raise Conflict(
            "passage-repeated",
            "This repeats another withheld passage. Stop withholding that one.",
        )
    if at_approval and not may_take_back(passage, person, uow):
        raise Conflict(
            "review-not-open",
            "Somebody else withheld this, or it was approved. Send the document back to change it.",
        )
    uow.remove(Passage, passage_id)
    # A repeat or a lost passage only stands in for one elsewhere, which goes on holding.
    if not (passage.repeat or passage.lost or passage.ended):
        if _is_confirmed(passage, person, uow):
            _wait_for_second_reader(passage, uow)
            if not at_approval:
                note_request(review.case, passage.secret_id, person, uow)
        else:
            end_earlier_versions(passage, uow)
    compare_copies(review.case, (), uow)
    return passage


def may_take_back(passage: Passage, person: str, uow: UnitOfWork) -> bool:
    """Return whether a second reader may stop a withholding without sending the document back.

    She may stop only her own, and a secret only until it was approved: after that she would be
    agreeing to her own request.
    """
    if not (passage.at_approval and passage.withheld_by == person):
        return False
    return passage.reason == LEFT_OUT or not _is_confirmed(passage, person, uow)


def _wait_for_second_reader(passage: Passage, uow: UnitOfWork) -> None:
    """Keep a stopped passage a secret of the case, and let only its own document show it."""
    uow.add(LiftedPassage(**asdict(passage)))
    repeats = uow.find(Passage, document=passage.document, secret=passage.secret_id, repeat=True)
    for repeat in repeats:
        uow.remove(Passage, repeat.id)


def _is_confirmed(passage: Passage, person: str, uow: UnitOfWork) -> bool:
    """Return whether another second reader withheld it, or a document was approved without it."""
    if passage.at_approval and passage.withheld_by != person:
        return True
    first_chosen = find_origins([passage.secret], uow)
    carried_or_repeated = uow.find(Passage, case=passage.case, secret=passage.secret_id)
    documents = {same.document for same in (passage, *first_chosen, *carried_or_repeated)}
    approvals = uow.find(Approval, id=tuple(documents))
    return any(approval.approved_at > passage.withheld_at for approval in approvals)


def list_added_later(passage: Passage, relatives: Iterable[str]) -> list[str]:
    """Those of the relatives from whom a passage is withheld though nobody named them."""
    return [one for one in relatives if one not in passage.audiences and _names(passage, one)]


def lift(document: str, passage_id: str, audience: str, *, person: str, uow: UnitOfWork) -> None:
    """Let one relative whom nobody named read a passage, wherever it is in the case.

    They read it in a document only once another person has given a reason and approved it again.
    Raises Conflict ``review-not-open``, ``passage-closed`` or ``passage-named``; Invalid
    ``passage-missing``.
    """
    review = _changeable(document, uow, at_approval=True)
    found = uow.find(Passage, id=passage_id, document=document, version=review.version)
    if not found:
        raise Invalid("passage-missing", "This passage is not withheld in this document.")
    require_readable(found[0], uow)
    if audience not in list_added_later(found[0], list_relatives(review.case, uow)):
        raise Conflict(
            "passage-named",
            "You can do this only for a relative who was not chosen by name when the passage was "
            "withheld.",
        )
    secret = found[0].secret or found[0].id
    same = [one for one in uow.find(Passage, case=review.case) if secret in {one.id, one.secret}]
    # She may be reading only a repeat, of a part of what was withheld.
    require_none_held(list_versions(review.case, secret, uow), uow)
    for one in same:
        uow.save(replace(one, lifted={**(one.lifted or {}), audience: person}))
    documents = {one.document for one in same}
    for other in uow.find(Review, id=tuple(documents), state=UNDER_REVIEW):
        uow.save(other)  # an approval made from an earlier look at it is refused
    compare_copies(review.case, documents, uow)


def _changeable(document: str, uow: UnitOfWork, *, at_approval: bool) -> Review:
    review = uow.get(Review, document)
    if review.state not in (UNDER_REVIEW if at_approval else (ReviewState.PROPOSED,)):
        raise Conflict("review-not-open", "This document is not open for decisions.")
    if at_approval:
        uow.save(review)  # an approval made from an earlier look at it is refused
    return review


def _names(passage: Passage, audience: str) -> bool:
    return concerns(passage, Audience.parse(audience))


def is_withheld(review: Review, audience: str, uow: UnitOfWork) -> bool:
    """Whether anything in the version under review is withheld from an audience, or may be.

    It may be while one of its files has not been searched for a passage withheld from them.
    """
    if any(_names(one, audience) for one in passages_of(review, uow)):
        return True
    theirs = [
        one for one in list_withheld(review.case, uow) if concerns(one, Audience.parse(audience))
    ]
    files = (
        tuple(one.id for one in current_items(review, uow) if one.state == "read") if theirs else ()
    )
    return bool(files) and len(files) > sum(
        not any(map(one.lacks, theirs)) for one in uow.find(SecretSearch, id=files)
    )
