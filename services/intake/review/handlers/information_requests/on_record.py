"""Subject access and freedom of information requests as they are on record, with their schedules.

Every record of one request has the request's id as its ``about``.
"""

from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass, replace

from services.intake.domain.case_records import CaseRecord, Field, FieldType, Values
from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines.clocks import ClockView
from services.intake.domain.deadlines.facts import ClockFact, FactKind
from services.intake.domain.deadlines.information_clocks import reckon_requests
from services.intake.domain.documents.accepted import (
    Document,
    DocumentState,
    EditionNote,
    EditionState,
)
from services.intake.handlers.case_records import (
    Kind,
    Recording,
    add_record,
    holding,
    list_taken_back,
    values_of,
)
from services.intake.handlers.desk import Desk
from services.intake.review.handlers.information_requests.health_opinions import (
    HealthRecords,
    load_health_records,
)
from services.intake.review.handlers.publication.public_reviews import PUBLIC
from shared.contracts.envelope import Event
from shared.domain.access.policy import Action
from shared.ports.unit_of_work import UnitOfWork

SUBJECT_ACCESS, FOI = "subject-access-request", "foi-request"
CLARIFICATION, EXTENSION = "information-clarification", "information-extension"
ANSWER, CLOSURE = "information-answer", "information-closure"
GIVEN = "given"
_SCHEDULE = Kind(  # it has no form: only redaction makes one
    "information-schedule",
    "Schedule of documents",
    "",
    tuple(Field(name, name) for name in ("request", "audience", "sequence")),
    stands="Lockgate made this entry.",
    writes=Action.SERVICE_CALL,
    reads=Action.DECISION_SEE,
    about=lambda values, _: str(values["request"]),
)
_KINDS = (SUBJECT_ACCESS, FOI, CLARIFICATION, EXTENSION, ANSWER, CLOSURE, _SCHEDULE.name)


@dataclass(frozen=True, slots=True)
class Schedule:
    """The copies that answer a request; and, by id, the documents withheld or left out.

    ``taken_out`` has ``document.way`` for each way in which a copy differs from its original. It is
    None in a schedule of release 0.3.0.
    """

    editions: list[EditionNote]
    partly_withheld: list[str]
    wholly_withheld: list[str]
    left_out: list[str]
    taken_out: list[str] | None = None


@dataclass(frozen=True, slots=True)
class InformationRequest:
    """One request. ``records`` has the id, and ``values`` the answers, of each kind of record.

    ``schedule`` is None until redaction sends one, and again once a copy in it is withdrawn.
    Only subject access by somebody on the register has ``health``.
    """

    id: str
    number: int
    clock: ClockView
    records: Mapping[str, str]
    values: Mapping[str, Values]
    schedule: Schedule | None = None
    health: HealthRecords | None = None

    @property
    def is_foi(self) -> bool:
        """Whether it is a freedom of information request."""
        return FOI in self.values

    @property
    def received(self) -> Values:
        """Who asked, when and for what."""
        return self.values[FOI if self.is_foi else SUBJECT_ACCESS]

    @property
    def title(self) -> str:
        """What staff call it; it names nobody."""
        law = "Freedom of information" if self.is_foi else "Subject access"
        return f"{law} request {self.number}"

    @property
    def audience(self) -> str:
        """Whose copies the requester gets. Somebody who is not on the register is the public."""
        return str(self.received.get("audience", PUBLIC))

    @property
    def answer(self) -> str:
        """The code of the answer; empty until one is written."""
        return str(self.values.get(ANSWER, {}).get("answer", ""))

    @property
    def may_get_documents(self) -> bool:
        """Whether the answer gives documents, or is not written yet and could."""
        return self.answer in {"", GIVEN} and (self.is_foi or self.audience != PUBLIC)


def reckon_clocks(at: Recording, without: FactKind | None = None) -> dict[str, ClockView]:
    """By request, its clock today; or as it would be ``without`` one kind of fact."""
    facts = [one for one in at.uow.find(ClockFact, case=at.case) if one.kind is not without]
    found = reckon_requests(facts, at.desk.today(), at.desk.calendar(at.uow), at.desk.uk_wide)
    return {one.about: one for one in found}


def list_requests(at: Recording) -> list[InformationRequest]:
    """The requests of a case, in the order in which they were first recorded."""
    every = at.uow.find(CaseRecord, case=at.case, record_kind=_KINDS, order_by="recorded_at")
    taken_back = list_taken_back(at.case, at.uow)
    every = [record for record in every if record.id not in taken_back]
    records, clocks = [one for one in every if one.holds], reckon_clocks(at)
    values = defaultdict[str, dict[str, Values]](dict)
    for record, answers in zip(records, values_of(records, at.desk), strict=True):
        values[record.about][record.record_kind] = answers
    found = []
    for number, key in enumerate(dict.fromkeys(r.about for r in every if r.about in clocks), 1):
        ids = {one.record_kind: one.id for one in records if one.about == key}
        found.append(InformationRequest(key, number, clocks[key], ids, values[key]))
    found = [replace(one, health=_load_health(one, found, every, at)) for one in found]
    return [replace(one, schedule=_load_schedule(one, at.uow)) for one in found]


def _load_health(
    asked: InformationRequest,
    requests: list[InformationRequest],
    records: list[CaseRecord],
    at: Recording,
) -> HealthRecords | None:
    if asked.audience == PUBLIC:
        return None
    own = [one for one in records if one.about == asked.id]
    closure = next((one for one in own if one.id == asked.records.get(CLOSURE)), None)
    theirs = [one.id for one in requests if one.audience == asked.audience]
    return load_health_records(own[0], closure if asked.clock.stopped_on else None, theirs, at)


def _load_schedule(asked: InformationRequest, uow: UnitOfWork) -> Schedule | None:
    sent = asked.values.get(_SCHEDULE.name)
    if not sent or sent["audience"] != asked.audience:
        return None
    notes = uow.find(EditionNote, id=sent["editions"], state=EditionState.PROVED)
    documents = list({one.document for one in notes})
    in_force = uow.count(Document, id=documents, state=DocumentState.ACCEPTED)
    if len(notes) < len(sent["editions"]) or in_force < len(documents):
        return None
    notes.sort(key=lambda one: sent["editions"].index(one.id))
    harmful = {one.id for one in asked.health.harmful} if asked.health else set()
    return Schedule(
        [one for one in notes if one.document not in harmful],
        sent["partly_withheld"],
        sent["wholly_withheld"],
        sorted(harmful.intersection(documents).union(sent["left_out"])),
        sent.get("taken_out"),
    )


def on_schedule_prepared(event: Event, uow: UnitOfWork, desk: Desk) -> None:
    """Record a schedule from redaction, unless a newer one is on record or the case is gone."""
    body = event.body
    if not uow.count(Case, id=event.case, state=CaseState.OPEN):
        return
    known = values_of(holding(_SCHEDULE.name, event.case, uow, about=body["request"]), desk)
    if any(int(one["sequence"]) >= event.sequence for one in known):
        return
    lists = (
        Field(name, name, FieldType.CHOICES, options=[(one, one) for one in body[name]])
        for name in ("editions", "partly_withheld", "wholly_withheld", "left_out", "taken_out")
        if name in body
    )
    add_record(
        replace(_SCHEDULE, fields=(*_SCHEDULE.fields, *lists)),
        {**body, "sequence": str(event.sequence)},
        Recording(event.case, body["person"], uow, desk),
    )
