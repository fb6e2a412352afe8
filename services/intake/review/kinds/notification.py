"""What the notification pack is made of, and telling the partners of the notification."""

from collections.abc import Mapping
from functools import partial

from services.intake.domain.case_records import (
    CaseRecord,
    Field,
    FieldType,
    Values,
    WrongFields,
)
from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.start import notification_form as form
from services.intake.handlers.case_records import Kind, Recording, add_record, values_of
from services.intake.handlers.deadlines import timeline
from services.intake.handlers.record_dates import Dated
from services.intake.people.handlers import directory
from services.intake.people.records import Person
from services.intake.review.handlers.decision.completing import settle_differences
from services.intake.review.handlers.start.case_details import (
    _load_first_answers,
    offer_from_referral,
)
from services.intake.review.handlers.start.notification_pack import answers, children
from services.intake.review.handlers.start.partners import empty_seats, tell_partners
from shared.domain.access.policy import Action, Role
from shared.domain.errors import Conflict
from shared.sealed.sealed_text import ignore_destroyed_key

_PACK = "/notification-pack"
_LATER = "Save what you know. You can add the rest later."


def _offer_notifier(at: Recording) -> Values:
    for person in at.uow.find(Person, id=at.by):
        known = directory.view(person, at.desk.vault)
        last = _load_last_notifier(at)
        own = last if last.get("name") == known.name else {}  # it may have named a colleague
        return {**own, "name": known.name, "email": known.email}
    return {}


def _load_last_notifier(at: Recording) -> Values:
    """What this person last saved under "Who notifies", on a case that they still manage."""
    managed = tuple(one.case for one in at.subject.memberships if one.role is Role.MANAGER)
    last = at.uow.find(
        CaseRecord,
        case=tuple(one.id for one in at.uow.find(Case, id=managed, state=CaseState.OPEN)),
        record_kind="notifier",
        recorded_by=at.by,
        holds=True,
        order_by="recorded_at",
        descending=True,
        limit=1,
    )
    with ignore_destroyed_key():
        return next(iter(values_of(last, at.desk)), {})
    return {}  # that case's key goes before intake hears of it


def _offer_incident(at: Recording) -> Values:
    authority = _offer_notifier(at).get("authority", "")
    return {"authority": authority, "home_authority": authority, **_offer_referred("incident", at)}


def _offer_referred(kind: str, at: Recording) -> Values:
    return offer_from_referral(kind, _load_first_answers(at.case, at.uow, at.desk))


def _check_ages(field: str, at: Recording, **new: Values) -> None:
    """Whichever of kind, child and incident comes last is held against the other two."""
    ports = (at.case, at.uow, at.desk)
    kind = new.get("kind") or answers("notification-kind", *ports)
    incident = new.get("incident") or answers("incident", *ports)
    people = [new["child"]] if "child" in new else children(*ports).values()
    wrong = form.too_old(kind.get("kind", ""), people, incident)
    if wrong:
        raise WrongFields({field: wrong})


def _check_child(child: Values, at: Recording) -> None:
    if child["born_on"] and child["expected_on"]:
        raise WrongFields({"expected_on": "Enter a date of birth or an expected date, not both"})
    if child["died_on"] and child["died_on"] < child["born_on"]:
        raise WrongFields({"died_on": "The date of death cannot be before the date of birth"})
    _check_ages("born_on", at, child=child)


def _check_kind(kind: Values, at: Recording) -> None:
    signed = timeline(at.case, at.uow).first((FactKind.PANEL_SENT, FactKind.PANEL_RECEIVED))
    if signed and form.NOTIFICATION_FACTS[kind["kind"]] is FactKind.DEATH_WITHOUT_REVIEW:
        raise WrongFields(
            {
                "kind": (
                    "The rapid review has gone to the Panel. Choose a kind that has a rapid review"
                )
            }
        )
    _check_ages("kind", at, kind=kind)


def _check_telling(told: Values, at: Recording) -> None:
    if told["way"] == "email":
        empty = ", ".join(one.called for one in empty_seats(at.case, at.uow, at.desk))
        if empty:
            wrong = f"Nobody signs for: {empty}. Choose who signs, or tell them another way"
            raise WrongFields({"way": wrong})
        return
    missing = {"told_at": "Enter when they were told", "how": "Enter who was told, and how"}
    errors = {name: said for name, said in missing.items() if not told[name]}
    if errors:
        raise WrongFields(errors)


def _tell(record: CaseRecord, told: Values, at: Recording) -> None:
    if told["way"] == "email":
        tell_partners(at.case, record.id, by=at.by, uow=at.uow, desk=at.desk)


AWARENESS = Kind(
    "awareness",
    "Who knew, and how",
    "The days for the notification count from when this officer knew.",
    form.AWARENESS,
    writes=Action.CLOCK_RECORD,
    reads=Action.DECISION_SEE,
    shown_on=_PACK,
)

KINDS = (
    AWARENESS,
    Kind(
        "notifier",
        "Who notifies",
        "The officer of the local authority whom the Department for Education can contact.",
        form.NOTIFIER,
        offers=_offer_notifier,
        writes=Action.CASE_MANAGE,
        reads=Action.DECISION_SEE,
        shown_on=_PACK,
    ),
    Kind(
        "notification-kind",
        "Kind of notification",
        "This decides who is notified and whether a rapid review follows. If something new comes "
        "to light after you notified, first record when the local authority became aware of it, "
        "so that the days count from then.",
        form.NOTIFICATION_KIND,
        writes=Action.CLOCK_RECORD,
        reads=Action.DECISION_SEE,
        outcome="kind",
        dates=tuple(
            Dated(fact, outcomes=(kind,)) for kind, fact in form.NOTIFICATION_FACTS.items()
        ),
        check=_check_kind,
        shown_on=_PACK,
    ),
    Kind(
        "incident",
        "The incident",
        _LATER,
        form.INCIDENT,
        offers=_offer_incident,
        writes=Action.CASE_MANAGE,
        reads=Action.DECISION_SEE,
        check=lambda values, at: _check_ages("happened_on", at, incident=values),
        then=lambda _record, _values, at: settle_differences(at.case, at.uow, at.desk),
        taken_back=lambda _record, at: settle_differences(at.case, at.uow, at.desk),
        shown_on=_PACK,
    ),
    Kind(
        "child",
        "The children",
        f"Add each child or care leaver whom the notification is about. {_LATER} You can then add "
        "them to the register from Prepare the notification.",
        form.CHILD,
        offers=partial(_offer_referred, "child"),
        writes=Action.CASE_MANAGE,
        reads=Action.DECISION_SEE,
        many=True,
        check=_check_child,
        then=lambda _record, _values, at: settle_differences(at.case, at.uow, at.desk),
        taken_back=lambda _record, at: settle_differences(at.case, at.uow, at.desk),
        shown_on=_PACK,
        again="Add another child",
    ),
    Kind(
        "circumstances",
        "Family, agencies and action",
        _LATER,
        form.CIRCUMSTANCES,
        offers=partial(_offer_referred, "circumstances"),
        writes=Action.CASE_MANAGE,
        reads=Action.DECISION_SEE,
        shown_on=_PACK,
    ),
    Kind(
        "partners-told",
        "Tell the safeguarding partners",
        "They must be told within 5 working days of the local authority becoming aware. Lockgate "
        "emails them when you record the notification. Use this page if some were not on the case "
        "then, or if they were told another way.",
        (
            Field(
                "way",
                "How are they told?",
                FieldType.CHOICE,
                "Choose how they are told",
                options=(
                    ("email", "Email them now", "The email holds no case details"),
                    ("otherwise", "They were told another way", "Say when and how below"),
                ),
            ),
            Field(
                "told_at",
                "If another way, when was the last of them told?",
                FieldType.INSTANT,
                time_optional=True,
            ),
            Field("how", "If another way, who was told, and how?", FieldType.TEXT),
        ),
        writes=Action.CLOCK_RECORD,
        reads=Action.DECISION_SEE,
        button="Continue",
        done="Lockgate has recorded that the partners are told.",
        outcome="way",
        dates=(Dated(FactKind.PARTNERS_TOLD, "told_at", outcomes=("otherwise",)),),
        stands=lambda record, _: "Lockgate emailed them." if record.outcome == "email" else "",
        check=_check_telling,
        then=_tell,
    ),
)

PARTS = {one.name: one for one in KINDS if one.shown_on == _PACK and one is not AWARENESS}
"""The parts of the notification that are first answered together, on one page."""


def is_begun(at: Recording) -> bool:
    """Whether any part of the notification is saved."""
    return at.uow.count(CaseRecord, case=at.case, record_kind=tuple(PARTS), holds=True) > 0


def qualify_field(part: str, field: str) -> str:
    """A field's name on the page that has every part."""
    return f"{part}_{field}"


def begin_notification(parts: Mapping[str, Values], at: Recording) -> None:
    """Save the parts together. All are checked first, since the log cannot take an entry back.

    Raises WrongFields with qualified names, and Conflict ``notification-begun``.
    """
    if is_begun(at):
        raise Conflict(
            "notification-begun",
            "Answers were saved since you opened this page. Open Prepare the notification in "
            "another tab, and add what is missing there",
        )
    for name, values in parts.items():
        try:
            if check := PARTS[name].check:
                check(values, at)
            if name == "child":
                kind, incident = parts.get("notification-kind", {}), parts.get("incident", {})
                _check_ages("born_on", at, kind=kind, incident=incident, child=values)
        except WrongFields as error:
            wrong = {qualify_field(name, field): said for field, said in error.errors.items()}
            raise WrongFields(wrong) from error
    for name, values in parts.items():
        add_record(PARTS[name], values, at)
