"""The notification pack: what is on record, in the order of the government's form, and its gaps."""

from dataclasses import dataclass
from datetime import date
from typing import Any

from services.intake.domain.case_records import YES_NO, CaseRecord, Field, FieldType, Values
from services.intake.domain.deadlines.facts import FactKind, Timeline
from services.intake.domain.start import notification_form as form
from services.intake.handlers.case_records import holding, values_of
from services.intake.handlers.deadlines import REASON, timeline
from services.intake.handlers.desk import Desk
from shared.ports.unit_of_work import UnitOfWork

_AWARE_AT = Field(
    "aware_at", "When the local authority became aware", FieldType.INSTANT, time_optional=True
)
_LATE = Field("late", "Why it was sent after the fifth working day", FieldType.TEXT)
_MET = Field("met", "Is the threshold met?", FieldType.CHOICE, options=YES_NO)
_AGE = Field("age", "Age at the incident")
_OTHERS = Field("others", "Other children", FieldType.TEXT)
_WANTED = {
    "notifier": "name post authority phone email",
    "facts/aware": "aware_at",
    "notification-kind": "kind",
    "incident": "happened_on place address authority home_authority description media",
    "child": "part age sex ethnicity disability address legal_status plan",
    "circumstances": "parents siblings agencies action",
    "threshold": "met",
}
"""By the page that asks them, the questions that are gaps while they are open."""


@dataclass(frozen=True, slots=True)
class Section:
    """One part of the form. ``page`` is where on the case it is answered, ``record`` in which."""

    title: str
    page: str
    fields: tuple[Field, ...]
    values: Values
    record: str = ""

    @property
    def gaps(self) -> tuple[Field, ...]:
        """What the form will ask for and nobody has answered."""
        wanted = _WANTED[self.page].split()
        return tuple(f for f in self.fields if f.name in wanted and not self.values.get(f.name))


def is_main_question(page: str, field: Field) -> bool:
    """Whether a question is shown unfolded: it is a gap while open, or says who the child is."""
    return field.name in {*_WANTED[page].split(), "name", "born_on"}


def answers(kind: str, case: str, uow: UnitOfWork, desk: Desk) -> dict[str, Any]:
    """The values that hold of a kind of which a case has one; none before it is recorded."""
    return next(iter(values_of(holding(kind, case, uow), desk)), {})


def children(case: str, uow: UnitOfWork, desk: Desk) -> dict[str, dict[str, Any]]:
    """The children of a case by record, in the order in which they were first added."""
    kept = uow.find(CaseRecord, case=case, record_kind="child", order_by="recorded_at")
    place = {one.id: number for number, one in enumerate(kept)}
    for one in kept:
        place[one.id] = place[one.replaces or one.id]
    held = sorted((one for one in kept if one.holds), key=lambda one: place[one.id])
    found = zip(held, values_of(held, desk), strict=True)
    return {one.id: values for one, values in found if values["part"] != form.BY_MISTAKE}


def notification_pack(case: str, uow: UnitOfWork, desk: Desk) -> list[Section]:
    """Every section. A kind that was chosen for an earlier awareness is open again."""
    times = timeline(case, uow)
    notifier, kind, incident, circumstances = (
        answers(name, case, uow, desk)
        for name in ("notifier", "notification-kind", "incident", "circumstances")
    )
    if kind and not times.fact(form.NOTIFICATION_FACTS[kind["kind"]]):
        kind = {}
    return [
        Section("Who notifies", "notifier", form.NOTIFIER, notifier),
        _awareness(case, times, uow, desk),
        Section("Kind of notification", "notification-kind", form.NOTIFICATION_KIND, kind),
        Section("The incident", "incident", form.INCIDENT, incident),
        *_children(children(case, uow, desk), incident),
        Section("Family, agencies and action", "circumstances", form.CIRCUMSTANCES, circumstances),
        *_threshold(times),
    ]


def _awareness(case: str, times: Timeline, uow: UnitOfWork, desk: Desk) -> Section:
    aware, sent = times.fact(FactKind.AWARE), times.fact(FactKind.SIN_SENT)
    values = answers("awareness", case, uow, desk) | {
        "aware_at": aware.happened_at.isoformat() if aware else "",
        "late": desk.open_text(case, REASON, sent.sealed_reason) if sent else "",
    }
    return Section("Becoming aware", "facts/aware", (_AWARE_AT, *form.AWARENESS, _LATE), values)


def _children(found: dict[str, dict[str, Any]], incident: Values) -> list[Section]:
    fields = tuple(_AGE if one.name == _AGE.name else one for one in form.CHILD)
    sections = [
        Section(f"Child {number}", "child", fields, _as_notified(child, incident), record)
        for number, (record, child) in enumerate(found.items(), start=1)
    ]
    others = "\n".join(_in_one_line(one.values) for one in sections[form.CHILDREN_IN_FULL :])
    rest = [Section(_OTHERS.label, "child", (_OTHERS,), {"others": others})] if others else []
    return sections[: form.CHILDREN_IN_FULL] + rest or [Section("Child 1", "child", fields, {})]


def _as_notified(child: Values, incident: Values) -> Values:
    years = form.age_at_incident(child, incident)
    if child["expected_on"] or (years is not None and years < 0):
        age = "Unborn"
    else:
        age = child["age"] if years is None else str(years or "Under 1")
    return {**child, "name": child["name"] or "Not named", "age": age}


def _in_one_line(child: Values) -> str:
    born = f"born {date.fromisoformat(child['born_on']):%d/%m/%Y}" if child["born_on"] else ""
    age = f"age: {child['age'].lower()}" if child["age"] else ""
    said = (child["name"], born, age, form.CHILD[0].words(child["part"]).lower())
    return ", ".join(filter(None, said))


def _threshold(times: Timeline) -> list[Section]:
    if times.fact(FactKind.DEATH_WITHOUT_REVIEW):
        return []
    met = "yes" if times.fact(FactKind.THRESHOLD_MET) else ""
    said = "no" if times.fact(FactKind.THRESHOLD_NOT_MET) else met
    return [Section("Threshold", "threshold", (_MET,), {"met": said})]
