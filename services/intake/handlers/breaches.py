"""Personal data breaches on a case: each has 72 hours (C15) until its outcome is recorded.

A breach goes by the id of its first record, so a correction moves its clock and starts no other.
"""

from dataclasses import dataclass, replace
from datetime import datetime

from services.intake.domain.case_records import (
    CaseRecord,
    Field,
    FieldType,
    Values,
    WrongFields,
)
from services.intake.domain.deadlines.clocks import ClockView, breach_clocks
from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.documents.accepted import Document
from services.intake.handlers.case_records import (
    Kind,
    Recording,
    add_record,
    holding,
    list_versions,
    values_of,
)
from services.intake.handlers.deadlines import timeline
from services.intake.handlers.desk import Desk
from services.intake.handlers.record_dates import Dated
from shared.domain.access.policy import Action
from shared.domain.calendar import LONDON, in_words
from shared.ports.unit_of_work import UnitOfWork


@dataclass(frozen=True, slots=True)
class Breach:
    """One breach as it is on record now. ``document`` is the wrong upload, if it was one."""

    id: str
    record: str
    number: int
    clock: ClockView
    found: Values
    outcome: Values
    document: str

    @property
    def found_at(self) -> datetime:
        """When it was discovered."""
        return datetime.fromisoformat(self.found["found_at"])

    @property
    def called(self) -> str:
        """What tells it from the others."""
        at = self.found_at.astimezone(LONDON)
        return f"Breach {self.number}, discovered on {in_words(at.date())} at {at:%H:%M}"


def breaches(at: Recording) -> list[Breach]:
    """The breaches of a case, in the order in which they were recorded."""
    records = at.uow.find(CaseRecord, case=at.case, record_kind=BREACH.name, order_by="recorded_at")
    ended = holding(OUTCOME.name, at.case, at.uow)
    kept = [*records, *ended]
    values = dict(zip((one.id for one in kept), values_of(kept, at.desk), strict=True))
    outcomes = {one.about: values[one.id] for one in ended}
    latest = {_first(one, at.uow): one.id for one in records if one.holds}
    views = breach_clocks(timeline(at.case, at.uow), at.desk.clock.now(), at.desk.calendar(at.uow))
    clocks = {one.about: one for one in views}
    return [
        Breach(
            id=key,
            record=latest[key],
            number=number,
            clock=clocks[key],
            found=values[latest[key]],
            outcome=outcomes.get(key, {}),
            document=values[key].get("document", ""),
        )
        for number, key in enumerate((one.id for one in records if not one.replaces), 1)
        if key in latest  # One that was taken back keeps its number.
    ]


def wrong_child(document: Document, *, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """A file about another child is taken back: that is a breach, discovered now."""
    values = {
        "found_at": desk.clock.now().isoformat(),
        "what": "A file about the wrong child was uploaded, and withdrawn.",
        "document": document.id,
    }
    of_upload = replace(BREACH, fields=(*BREACH.fields, Field("document", "Document")))
    add_record(of_upload, values, Recording(document.case, by, uow, desk))


def _first(record: CaseRecord, uow: UnitOfWork) -> str:
    return list_versions(record, uow)[-1].id


def _explain_why_it_stands(record: CaseRecord, at: Recording) -> str:
    (values,) = values_of([record], at.desk)
    return "It records the withdrawal of a wrong child's file." if values.get("document") else ""


def _asks(at: Recording) -> tuple[Field, ...]:
    which, *others = OUTCOME.fields
    options = tuple(
        (
            one.id,
            one.called,
            *(["This will replace the outcome that is already recorded"] if one.outcome else []),
        )
        for one in breaches(at)
    )
    return (replace(which, options=options), *others)


def _check(values: Values, _: Recording) -> None:
    errors = {}
    if values["outcome"] == "reported" and not values["reference"]:
        errors["reference"] = "Enter the reference that the ICO gave"
    if values["outcome"] == "not-reportable" and not values["reasons"]:
        errors["reasons"] = "Enter why it need not be reported"
    if errors:
        raise WrongFields(errors)


BREACH = Kind(
    "data-breach",
    "Record a data breach",
    "The deadline for reporting a breach to the Information Commissioner's Office (ICO) is 72 "
    "hours after it was discovered. Tell your data protection officer now. Withdrawing a file "
    "about the wrong child records a breach automatically.",
    (
        Field(
            "found_at",
            "When was it discovered?",
            FieldType.INSTANT,
            "Enter when the breach was discovered",
        ),
        Field(
            "what",
            "What happened?",
            FieldType.TEXT,
            "Enter what happened",
            hint="Say what information was exposed and how. Do not name anybody.",
        ),
    ),
    writes=Action.CASE_MANAGE,
    reads=Action.DECISION_SEE,
    many=True,
    button="Record the breach",
    done="The breach has been recorded. Its deadline is on the case page.",
    again="Record another breach",
    dates=(Dated(FactKind.BREACH_FOUND, "found_at"),),
    stands=_explain_why_it_stands,
    shown_on="/breaches",
)

OUTCOME = Kind(
    "breach-outcome",
    "Record the outcome of a data breach",
    "This ends the 72-hour deadline. Lockgate does not report to the ICO: your data protection "
    "officer does.",
    (
        Field("breach", "Which breach?", FieldType.CHOICE, "Choose the breach"),
        Field(
            "outcome",
            "What is the outcome?",
            FieldType.CHOICE,
            "Choose the outcome",
            options=(
                ("reported", "Reported to the ICO"),
                ("not-reportable", "Not reportable", "It is unlikely to put anybody at risk"),
            ),
        ),
        Field(
            "decided_at",
            "When was it reported or decided?",
            FieldType.INSTANT,
            "Enter when it was reported or decided",
        ),
        Field("reference", "Reference that the ICO gave", hint="Needed if it was reported"),
        Field("reasons", "Reasons", FieldType.TEXT, hint="Needed if it is not reportable"),
    ),
    writes=Action.CASE_MANAGE,
    reads=Action.DECISION_SEE,
    button="Record the outcome",
    done="The outcome has been recorded, and the deadline has ended.",
    outcome="outcome",
    asks=_asks,
    about=lambda values, _at: str(values["breach"]),
    barred=lambda at: (
        "" if holding(BREACH.name, at.case, at.uow) else "No breach has been recorded."
    ),
    check=_check,
    dates=(
        Dated(FactKind.BREACH_REPORTED, "decided_at", outcomes=("reported",)),
        Dated(FactKind.BREACH_NOT_REPORTABLE, "decided_at", outcomes=("not-reportable",)),
    ),
    shown_on="/breaches",
)
