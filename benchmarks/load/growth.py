"""Years of work in the database: cases with their requests and documents, put there in bulk."""

import hashlib
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from benchmarks.load.estate import Estate
from benchmarks.load.people import as_service, invent_manager
from services.hosting.standalone import open_people
from services.intake.domain.case_records import CaseRecord
from services.intake.domain.cases import Case, Guidance
from services.intake.domain.deadlines.facts import ClockFact, FactKind
from services.intake.domain.documents.accepted import (
    Document,
    DocumentName,
    DocumentProgress,
    WorkStage,
)
from services.intake.domain.requests.asking import LEGAL_BASIS_VERSION, AgencyRequest, RequestState
from services.intake.handlers.documents.uploads import FILE_NAME
from services.intake.people.records import Agency, CaseMembership
from services.intake.people.seed import seed_people
from services.intake.review.handlers.learning import recommendations_and_themes as learning
from shared.domain.access.policy import Role
from shared.domain.calendar import local_date
from shared.domain.document_names import PURPOSES
from shared.ports.unit_of_work import UnitOfWorkFactory

_BATCH = 2_000
_YEARS = 4
_PURPOSE = "health"
_REVIEW = (
    FactKind.LCSPR_DECIDED,
    FactKind.PANEL_ANSWERED,
    FactKind.REVIEWER_APPOINTED,
    FactKind.REVIEWER_NOTIFIED,
    FactKind.REVIEW_CHECKED,
    FactKind.REVIEW_CHECKED,
    FactKind.PUBLICATION_PLANNED,
    FactKind.COPIES_SENT,
    FactKind.LCSPR_PUBLISHED,
)


@dataclass(frozen=True, slots=True)
class _Plan:
    """What every case of the growth is made of."""

    documents: int
    agencies: Sequence[str]
    now: datetime


def fill(
    estate: Estate, *, cases: int, documents: int, first: int = 0, reviews: bool = False
) -> list[str]:
    """So many cases with so many documents in all, spread over four years; the older half done.

    They are numbered from ``first``. With ``reviews`` each that is done had a local review. Returns
    the documents' ids once clocks are reckoned, events heard and reminders sent: years do not come
    at once.
    """
    with as_service(estate.lockgate, "intake") as settings:
        desk = open_people(settings)
    units, vault = desk.uow_factory, desk.vault
    with units() as uow:
        agencies = [one.id for one in uow.find(Agency)]
    # A case without a manager would send each of its reminders to all 500 managers of the load.
    (manager,) = seed_people((), [invent_manager("emeritus")], desk).values()
    plan, made = _Plan(documents // cases, agencies, desk.clock.now()), list[str]()
    for number in range(first, first + cases):
        key = f"case-growth-{number:05d}"
        vault.create_case(key)
        name = vault.seal_value(key, FILE_NAME, b"chronology.pdf")
        records = _case(key, (number - first) / cases, name, plan)
        if reviews and (number - first) / cases > 0.5:
            _add_review(records, number, name)
        records[Case] = [_head(key, number, plan)]
        records[CaseMembership] = [
            CaseMembership(f"{key}-role", key, manager, Role.MANAGER.value, "", plan.now, manager)
        ]
        _add(units, records)
        made += [one.id for one in records[Document] if isinstance(one, Document)]
    estate.settle()
    estate.postgres.run("VACUUM ANALYZE")  # which PostgreSQL does by itself, within minutes
    return made


def _head(key: str, number: int, plan: _Plan) -> Case:
    guidance = Guidance.WT2026
    reference = f"CSPR-G-{number:05d}"
    return Case(key, reference, plan.now, "intake", guidance, guidance.rule_set)


def _case(key: str, share: float, name: bytes, plan: _Plan) -> dict[type, list[object]]:
    """The records of one case; ``share`` of the years ago, and done if more than half."""
    began = plan.now - timedelta(days=1 + int(share * _YEARS * 365))
    done = share > 0.5
    kinds = [FactKind.AWARE, FactKind.SIN_SENT, *([FactKind.PANEL_RECEIVED] if done else [])]
    facts = [ClockFact(f"{key}-{kind}", key, kind, began, began, "intake") for kind in kinds]
    requests = [
        AgencyRequest(
            id=f"{key}-req-{n}",
            case=key,
            agency=agency,
            batch=key,
            issued_at=began,
            issued_by="intake",
            day0=local_date(began),
            return_types=("records",),
            sealed_asked=name,
            legal_basis=LEGAL_BASIS_VERSION,
            state=RequestState.ANSWERED if done else RequestState.OPEN,
            answered_at=began if done else None,
        )
        for n, agency in enumerate(plan.agencies)
    ]
    documents = [_document(key, n, began, name, plan) for n in range(plan.documents)]
    stage = WorkStage.PROVED if done else WorkStage.PROPOSED
    progress = [DocumentProgress(one.id, key, stage, began) for one in documents]
    # Without references, intake would name them as after an upgrade, while pages are timed.
    names = [
        DocumentName(one.id, key, PURPOSES[_PURPOSE][0], n, _PURPOSE)
        for n, one in enumerate(documents, 1)
    ]
    found = (facts, requests, documents, progress, names)
    return {type(one[0]): list(one) for one in found if one}


def _add_review(records: dict[type, list[object]], number: int, sealed: bytes) -> None:
    """A published review at a pace of its own: three themes, five recommendations, three done."""
    aware = records[ClockFact][0]
    assert isinstance(aware, ClockFact)
    key, pace = aware.case, timedelta(days=8 + number % 23)
    for step, kind in enumerate(_REVIEW, 1):
        at = aware.happened_at + step * pace
        fact = ClockFact(f"{key}-fact-{step}", key, kind, at, at, "intake")
        if kind is FactKind.PUBLICATION_PLANNED:
            fact = replace(fact, forecast_on=local_date(at + 2 * pace))
        records[ClockFact].append(fact)
    codes, due = list(learning.THEMES), local_date(at + 30 * pace)
    themes = " ".join(codes[(number + n) % len(codes)] for n in range(3))
    made = [
        *((learning.RECOMMENDATION, "", "intake", due) for _ in range(5)),
        *((learning.PROGRESS, f"{key}-rec-{n}", learning.State.DONE.value, None) for n in range(3)),
        (learning.CASE_THEMES, "", themes, None),
    ]
    records[CaseRecord] = [
        CaseRecord(f"{key}-rec-{n}", key, *one, sealed, at, "intake", reminded=True)
        for n, one in enumerate(made)
    ]


def _document(key: str, number: int, at: datetime, name: bytes, plan: _Plan) -> Document:
    mine = f"{key}-doc-{number:05d}"
    return Document(
        id=mine,
        case=key,
        agency=plan.agencies[number % len(plan.agencies)],
        request=f"{key}-req-{number % len(plan.agencies)}",
        upload=f"{mine}-upload",
        person="intake",
        version=1,
        object=f"{mine}-object",
        sha256=hashlib.sha256(mine.encode()).hexdigest(),
        size=500_000,
        file_type="pdf",
        accepted_at=at,
        sealed_name=name,
        receipt=f"{mine}-receipt",
        log_index=0,
    )


def _add(units: UnitOfWorkFactory, records: dict[type, list[object]]) -> None:
    with units() as uow:
        for found in records.values():
            for start in range(0, len(found), _BATCH):
                uow.add_all(found[start : start + _BATCH])
        uow.commit()
