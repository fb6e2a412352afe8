"""The hash that binds an approval to the decisions that it was given for."""

import hashlib
from dataclasses import replace

from services.redaction.domain.marks.decisions import decisions_hash
from services.redaction.domain.recipients.policy import POLICY_VERSION
from services.redaction.domain.records import (
    Edition,
    Item,
    PageCheck,
    Region,
    Review,
)
from services.redaction.domain.second_reading.records import Requester
from services.redaction.handlers.documents.by_document import find_proposals
from services.redaction.handlers.documents.copies.withdrawals import LIVE
from services.redaction.handlers.documents.papers.authorship import addressee_of
from services.redaction.handlers.documents.recipients.requesters import is_requester
from services.redaction.handlers.documents.reviews import find_rewordings, find_typed_titles
from services.redaction.handlers.documents.selections import hash_selections
from services.redaction.handlers.documents.withheld_passages import withheld_hash
from shared.domain.copies.audience import AudienceKind
from shared.ports.unit_of_work import UnitOfWork


def item_decisions(
    item: Item, review: Review, policy_version: str, uow: UnitOfWork, audience: str = ""
) -> str:
    """The hash of everything decided about one file, with what is withheld from ``audience``.

    A subject access requester's copy has another hash than the same person's as a relative.
    """
    for_request = is_for_requester(item, audience, uow)
    return hash_decisions(item, review, policy_version, uow, audience, for_request=for_request)


def hash_decisions(
    item: Item,
    review: Review,
    policy_version: str,
    uow: UnitOfWork,
    audience: str,
    *,
    for_request: bool = False,
) -> str:
    """The same hash for a recipient who is no requester or, ``for_request``, who is one."""
    withheld = withheld_hash(review, audience, uow) if audience else ()
    withheld += hash_selections(review, audience, uow, for_request=for_request)
    # Of every file: a new title has them all made again, in order, so they keep their citations.
    titles = [f"title-{one.digest}" for one in find_typed_titles(review, uow)]
    wordings = [
        f"wording-{wording.id}-{hashlib.sha256(wording.sealed).hexdigest()}"
        for wording in find_rewordings(review, uow)
    ]
    decisions = decisions_hash(
        item,
        find_proposals(item, uow),
        uow.find(Region, item=item.id),
        uow.find(PageCheck, document=review.id, item=item.id),
        (
            f"register-{review.register_version}",
            f"policy-{policy_version}",
            *withheld,
            *titles,
            *wordings,
        ),
    )
    return mark_for_requester(decisions) if for_request else decisions


def mark_for_requester(decisions: str) -> str:
    """The hash of the same decisions for a subject access requester."""
    return hashlib.sha256(f"subject-access {decisions}".encode()).hexdigest()


def is_for_requester(item: Item, audience: str, uow: UnitOfWork) -> bool:
    """Whether an audience gets a file as a subject access requester.

    They do while their request is open, and afterwards for as long as the copy that answered it is
    as approved. A letter that was written to them is no part of their records.
    """
    is_relative = audience.startswith(AudienceKind.FAMILY)
    if not (is_relative and uow.count(Requester, case=item.case, audience=audience)):
        return False
    if is_requester(item.case, audience, uow):
        return not addressee_of(item.document, uow)
    copies = uow.find(Edition, item=item.id, audience=audience, state=LIVE)
    return any(is_requesters_copy(one, uow) for one in copies)


def is_requesters_copy(edition: Edition, uow: UnitOfWork) -> bool:
    """Whether an edition was made for a subject access requester, by today's decisions."""
    if not edition.audience.startswith(AudienceKind.FAMILY):
        return False
    return edition.decisions == _hash_for(edition, uow, for_request=True)


def is_as_approved(edition: Edition, uow: UnitOfWork) -> bool:
    """Whether today's decisions are those that an edition was approved with.

    A newer register alone makes no difference: it withdraws the editions that it concerns. Nor does
    a subject access request that was made or closed since.
    """
    if edition.decisions == _hash_for(edition, uow, for_request=False):
        return True
    return is_requesters_copy(edition, uow)


def _hash_for(edition: Edition, uow: UnitOfWork, *, for_request: bool) -> str:
    review = replace(uow.get(Review, edition.document), register_version=edition.register_version)
    item = uow.get(Item, edition.item)
    return hash_decisions(
        item, review, POLICY_VERSION, uow, edition.audience, for_request=for_request
    )
