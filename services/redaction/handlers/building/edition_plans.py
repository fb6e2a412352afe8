"""What one audience's edition of a file is to hide, by today's decisions."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from services.redaction.domain.boxes import place_boxes
from services.redaction.domain.decisions import accepted_spans, span_of
from services.redaction.domain.reading import Reading
from services.redaction.domain.records import (
    CaseRegister,
    Item,
    PageCheck,
    Proposal,
    ProposalState,
    Region,
    Review,
    Spot,
    SpotState,
)
from services.redaction.domain.spans import BY_SENDER
from services.redaction.editions.page_edition import Region as Box
from services.redaction.engine import pipeline
from services.redaction.handlers.approving.authorship import addressee_of
from services.redaction.handlers.approving.secret_questions import load_file_secrets
from services.redaction.handlers.approving.subject_access import open_to_requester
from services.redaction.handlers.building.action_dates import drop_action_dates
from services.redaction.handlers.deciding.labels import reserving
from services.redaction.handlers.deciding.withholding import passages_of, withheld_from
from services.redaction.handlers.reading.registers import open_register
from services.redaction.handlers.reading.reviews import current_items, open_reading
from shared.domain.audience import Audience, AudienceKind
from shared.domain.document_names import IMPROVEMENTS, LETTER_TITLE, RAPID_REVIEW, REPORT
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Actor, Vault
from shared.web.titles import titles_of

_TITLED = frozenset({RAPID_REVIEW, REPORT, IMPROVEMENTS})


def wanted_for(
    item: Item,
    reading: Reading,
    audience: Audience,
    units: UnitOfWorkFactory,
    vault: Vault,
    actor: Actor,
    *,
    open_too: bool = False,
    as_relative: bool = False,
) -> pipeline.Wanted:
    """All that decides one edition; with ``open_too``, what is undecided counts as taken out.

    With ``as_relative``, a subject access requester reads no more than any relative.
    """
    with units() as uow:
        review = uow.get(Review, item.document)
        record = uow.get(CaseRegister, item.case)
        passages = passages_of(review, uow)
        files = {one.id: one for one in current_items(review, uow)}
        proposals = uow.find(Proposal, item=item.id)
        regions = uow.find(Region, item=item.id)
        decided = uow.find(Spot, item=item.id, state=(SpotState.COVERED, SpotState.LEFT))
        checks = uow.find(PageCheck, item=item.id)
        title = LETTER_TITLE if addressee_of(review.id, uow) else "Redacted document"
        if (named := titles_of([review.id], uow)[review.id]).purpose in _TITLED:
            title = named.title

    def text_of(file: str) -> str:
        return (reading if file == item.id else open_reading(files[file], vault, actor)).text

    register = open_register(record, vault, actor).register
    undecided = [span_of(p) for p in proposals if open_too and p.state is ProposalState.OPEN]
    withheld = withheld_from(audience, item.id, passages, register, text_of)
    secrets = None if open_too else load_file_secrets(item, reading.text, register, units, vault)
    spans = sorted([*accepted_spans(proposals), *undecided])
    if (named.purpose, item.path, audience.kind) == (RAPID_REVIEW, "0", AudienceKind.PANEL):
        spans = drop_action_dates(spans, reading, review, register, units, vault)
    wanted = pipeline.Wanted(
        audience=audience,
        register=register,
        spans=spans,
        # Its recipients know it by its number in their own bundle; ours would only mislead them.
        title=title if item.path == "0" else "Redacted attachment",
        reviewed=[check.page for check in checks],
        kept=[
            (p.start, p.end)
            for p in proposals
            if p.state is ProposalState.REJECTED and p.detector != BY_SENDER
        ],
        withheld=withheld,
        held_back=[one.path[2:] for one in files.values() if one.state == "quarantined"],
        secrets=secrets.describe_for_verifier(audience, withheld) if secrets else None,
        passed=[Box(one.page, one.x0, one.y0, one.x1, one.y1) for one in decided],
    )
    wanted = wanted if as_relative else open_to_requester(wanted, item, reading, units, vault)
    if not regions:
        return wanted
    place = partial(
        place_boxes, regions, proposals, reading, wanted.spans, audience, wanted.register
    )
    boxes, spans = reserving(item.case, place, units=units, vault=vault)
    drawn = [Box(one.page, one.x0, one.y0, one.x1, one.y1, one.label) for one in boxes]
    return replace(wanted, regions=drawn, spans=spans)
