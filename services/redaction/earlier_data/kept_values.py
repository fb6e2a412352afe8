"""Whether a copy shows a kept registered value without a second reader's reason."""

from functools import cache

from services.redaction.domain.marks.decisions import matches_register
from services.redaction.domain.records import (
    CaseRegister,
    Edition,
    Item,
    Proposal,
    ProposalState,
    Review,
    RiskAnswer,
)
from services.redaction.domain.register.entries import Register
from services.redaction.domain.second_reading.residual import KEPT, make_kept_risks, residual_risks
from services.redaction.engine.copies.kept_values import find_kept_values, list_kept
from services.redaction.handlers.documents.register.stored_register import open_register
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.handlers.documents.withheld_passages import passages_of, withheld_from
from shared.domain.copies.audience import Audience
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, Vault


def shows_unexplained_value(
    edition: Edition, uow: UnitOfWork, vault: Vault, actor: Actor, register: Register | None = None
) -> bool:
    """Whether an edition shows a kept registered value for which no second reader gave a reason.

    It is judged by today's decisions and by ``register``, or else the one in force. Files are
    opened, on the record, only if something in the edition's file is kept.
    """
    if not uow.count(Proposal, item=edition.item, state=ProposalState.REJECTED):
        return False
    item, audience = edition.item, Audience.parse(edition.audience)
    known = register or open_register(uow.get(CaseRegister, edition.case), vault, actor).register
    text_of = cache(lambda file: open_reading(uow.get(Item, file), vault, actor).text)
    text, proposals = text_of(item), uow.find(Proposal, item=item)
    passages = passages_of(uow.get(Review, edition.document), uow)
    withheld = withheld_from(audience, item, passages, known, text_of)
    answers = uow.find(
        RiskAnswer, document=edition.document, version=edition.version, audience=edition.audience
    )
    answered = {one.risk for one in answers}
    kept = find_kept_values(text, proposals, audience, known, withheld)
    risks = [one for one in make_kept_risks(item, text, kept) if one.id not in answered]
    if not risks:
        return False
    # Up to release 0.3.0 a match of the register was asked about like anything else that was kept.
    gone = [(one.start, one.end) for one in withheld]
    earlier = residual_risks(item, text, proposals, audience, known, withheld=gone)
    explained = {
        at for one in earlier if one.kind in KEPT and one.id in answered for at in one.places
    }
    matches = [(one.start, one.end) for one in list_kept(proposals) if matches_register(one)]
    for start, end in (place for one in risks for place in one.places):
        inside = {(first, last) for first, last in matches if first < end and start < last}
        if not inside or inside - explained:
            return True
    return False
