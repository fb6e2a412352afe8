"""A reviewer is appointed or removed; the Panel, the Department and Ofsted are told."""

from dataclasses import replace
from datetime import date

from services.intake.domain.case_records import (
    YES_NO,
    CaseRecord,
    Field,
    FieldType,
    Values,
    WrongFields,
)
from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.deadlines.history import CaseStep, Done, was_done
from services.intake.domain.dispatch import Dispatch, DispatchState
from services.intake.domain.next_step import Status
from services.intake.domain.requests.asking import AgencyRequest
from services.intake.domain.step_order import Step
from services.intake.handlers.case_records import Kind, Recording, holding, list_versions, values_of
from services.intake.handlers.deadlines import timeline
from services.intake.handlers.national import is_national, linked, pool
from services.intake.handlers.record_dates import Dated
from services.intake.notices import send_notice
from services.intake.people.handlers import directory
from services.intake.people.records import CaseMembership, Person
from services.intake.review.handlers.correspondence.dispatch import Body, call_off, dispatch
from services.intake.review.handlers.learning.owners import accounts_with, as_options, on_case
from services.intake.review.handlers.local_review.commissioned import not_commissioned
from services.intake.review.handlers.local_review.reviewers import APPOINTED, REMOVED, appointed
from shared.domain.access.policy import Action, Role
from shared.domain.calendar import start_of_day

_BODIES = (Body.PANEL, Body.DFE, Body.OFSTED)
_WHO = Field(
    "person",
    "Who is the reviewer?",
    FieldType.CHOICE,
    "Choose the reviewer",
    hint="If they are not listed, first add them as a reviewer on the case's People page. That "
    "gives them access at once, so check that they are independent before you do.",
)
_INDEPENDENCE = (
    Field(
        "independent",
        "Are they independent of the case?",
        FieldType.CHOICE,
        "Choose whether they are independent",
        hint="They did not work with the child or family, or manage anybody who did.",
        options=YES_NO,
    ),
    Field(
        "conflicts",
        "Do they have a conflict of interest?",
        FieldType.CHOICE,
        "Choose whether they have a conflict of interest",
        hint="For example, they once worked for one of the agencies.",
        options=(("none", "They declared none"), ("declared", "They declared one")),
    ),
    Field("declared", "What is the conflict, and how will you manage it?", FieldType.TEXT),
    Field("checks", "Contract and vetting", FieldType.TEXT, hint="What you checked, and when."),
)
_DAY = Field("appointed_on", "When were they appointed?", FieldType.DAY, today=True)
_TOLD_ON = Field(
    "told_on",
    "If the Panel, the Department for Education and Ofsted were already told, when was that?",
    FieldType.DAY,
    hint="With a date, Lockgate emails nobody. Leave it empty, and Lockgate emails them now.",
)
_OUTSIDE = Field(
    "outside_pool",
    "Why somebody from outside the pool?",
    FieldType.TEXT,
    hint="Only if nobody in the pool is available or suitable.",
)
_WHOM = Field("person", "Who is removed?", FieldType.CHOICE, "Choose who is removed")
_WHY = (
    Field(
        "why",
        "Why?",
        FieldType.CHOICE,
        "Choose why they are removed",
        options=(
            ("conflict", "A conflict of interest"),
            ("unavailable", "They cannot go on"),
            ("progress", "The progress or quality of the review"),
            ("other", "Another reason"),
        ),
    ),
    Field(
        "reason",
        "The reason in your own words",
        FieldType.TEXT,
        "Enter the reason",
        hint="Only the manager and the partners can read this.",
    ),
)


def _ever(cases: tuple[str, ...], at: Recording) -> set[str]:
    return {one.person for one in at.uow.find(CaseMembership, case=cases, role=Role.REVIEWER.value)}


def _is_history(at: Recording) -> bool:
    """Return whether the review was finished before the case was brought in."""
    return was_done(CaseStep.REVIEW_FINISHED, timeline(at.case, at.uow)) is Done.ELSEWHERE


def _asks(at: Recording) -> tuple[Field, ...]:
    told_on = _TOLD_ON
    if _is_history(at):
        told_on = replace(told_on, hint="The review is finished, so Lockgate emails nobody.")
    own = at.uow.find(CaseMembership, person=at.by, role=Role.MANAGER.value, revoked_at=None)
    known = _ever((at.case, *(one.case for one in own)), at) | accounts_with(Role.REVIEWER, at.uow)
    if not is_national(at.case, at.uow):
        return (replace(_WHO, options=as_options(known, at)), *_INDEPENDENCE, _DAY, told_on)
    within = _in_pool(known, at)
    options = [
        (*one, "In the pool" if one[0] in within else "Not in the pool")
        for one in as_options(known, at)
    ]
    return (replace(_WHO, options=options), *_INDEPENDENCE, _OUTSIDE, _DAY, told_on)


def _in_pool(people: set[str], at: Recording) -> set[str]:
    """The pool holds no contact details, so an account is in it by its name."""
    listed = {one.name.casefold() for one in pool(at.uow, at.desk.today(), at.desk)}
    names = directory.names_of(people, uow=at.uow, vault=at.desk.vault)
    return {one for one, name in names.items() if name.casefold() in listed}


def _check(values: Values, at: Recording) -> None:
    person = at.uow.get(Person, values["person"])
    cases = (at.case, *(one.id for one in linked(at.case, at.uow)))
    roles = {one.role for one in at.uow.find(CaseMembership, case=cases, person=person.id)}
    asked = person.agency and at.uow.count(AgencyRequest, case=cases, agency=person.agency)
    errors = {}
    if at.changes and person.id not in on_case(at, Role.REVIEWER):
        errors["person"] = "They have no access to this case. To give it, make a new appointment"
    if not person.active:
        errors["person"] = "This account is deactivated. Choose somebody else"
    if roles - {Role.REVIEWER.value}:
        errors["person"] = "This person has or had another role on the case. Choose somebody else"
    if values["independent"] == "no":
        errors["independent"] = "A reviewer must be independent of the case. Choose somebody else"
    if asked and values["conflicts"] == "none":
        errors["conflicts"] = "Their agency was asked for records. Record that as a conflict"
    if values["conflicts"] == "declared" and not values["declared"]:
        errors["declared"] = "Enter the conflict, and how you will manage it"
    if values.get(_OUTSIDE.name) == "" and not _in_pool({person.id}, at):
        errors[_OUTSIDE.name] = "Nobody of this name is in the pool. Enter why you chose them"
    if errors:
        raise WrongFields(errors)


def _is_new_appointment(record: CaseRecord, at: Recording) -> bool:
    return not record.replaces or record.about not in on_case(at, Role.REVIEWER)


def _list_appointment(values: Values, at: Recording) -> list[Step]:
    """Return the appointment that a notice must follow, as this record dates it."""
    if values[_DAY.name]:
        appointed_at = start_of_day(date.fromisoformat(values[_DAY.name]))
    else:
        earlier = holding(APPOINTED, at.case, at.uow, about=values["person"])
        ids = {version.id for record in earlier for version in list_versions(record, at.uow)}
        for fact in timeline(at.case, at.uow).holding:
            if fact.kind is FactKind.REVIEWER_APPOINTED and fact.evidence in ids:
                return [Step.of(fact)]
        appointed_at = at.desk.clock.now()
    return [Step("The appointment", appointed_at, _DAY.name, is_day_only=True)]


def _appoint(record: CaseRecord, values: Values, at: Recording) -> None:
    versions = [record] if _is_new_appointment(record, at) else list_versions(record, at.uow)
    at.desk.staff.grant(at.case, record.about, Role.REVIEWER, "", by=at.by, uow=at.uow)
    if values[_TOLD_ON.name]:
        for version in versions:
            call_off(version.id, at)
    elif not _is_history(at) and _is_notice_owed(versions, at):
        _notify(record, at, FactKind.REVIEWER_NOTIFIED)
        send_notice("appointed-as-reviewer", at.case, record.id, at.uow, people=[record.about])


def _explain_why_appointment_stands(record: CaseRecord, at: Recording) -> str:
    versions = [version.id for version in list_versions(record, at.uow)]
    if at.uow.count(Dispatch, about=versions):
        return "Lockgate wrote to the national bodies about it. Change it, or remove the reviewer."
    return ""


def _end_access(record: CaseRecord, at: Recording) -> None:
    """End the access that an appointment gave. An earlier invitation under People stays."""
    for held in directory.members_of(at.case, uow=at.uow, role=Role.REVIEWER.value):
        if held.person == record.about and held.granted_at >= record.recorded_at:
            desk = at.desk
            directory.revoke(held.id, uow=at.uow, vault=desk.vault, clock=desk.clock, by=at.by)


def _is_notice_owed(versions: list[CaseRecord], at: Recording) -> bool:
    """A new appointment owes one. So does a correction that takes back "they were told"."""
    if len(versions) == 1:
        return True
    (before,) = values_of(versions[1:2], at.desk)
    notices = at.uow.find(Dispatch, about=[version.id for version in versions])
    was_sent = any(notice.state is not DispatchState.STOPPED for notice in notices)
    return bool(before.get(_TOLD_ON.name)) and not was_sent


def _notify(record: CaseRecord, at: Recording, fact: FactKind | None = None) -> None:
    name = directory.names_of([record.about], uow=at.uow, vault=at.desk.vault)[record.about]
    to = _BODIES[1:] if is_national(at.case, at.uow) else _BODIES
    dispatch(record.record_kind, to, at, about=record.id, details={"reviewer": name}, fact=fact)


def _status(at: Recording) -> Status | tuple[Status, str]:
    """An invitation under People gives the role alone, and declares nothing."""
    recorded = {one.about for one in appointed(at.case, at.uow)}
    invited = on_case(at, Role.REVIEWER) - recorded
    if not invited:
        return Status.DONE if recorded else Status.TO_DO
    names = directory.names_of(invited, uow=at.uow, vault=at.desk.vault)
    who = ", ".join(sorted(names.values()))
    return Status.TO_DO, (
        f"No record of independence or conflicts of interest for {who}. They already have a "
        "reviewer's access. The manager must appoint or remove them."
    )


def _nobody_to_remove(at: Recording) -> str:
    return "" if on_case(at, Role.REVIEWER) or _named(at) else "This review has no reviewer."


def _named(at: Recording) -> set[str]:
    return {one.about for one in holding(APPOINTED, at.case, at.uow)}


def _check_removal(values: Values, at: Recording) -> None:
    if values["person"] not in on_case(at, Role.REVIEWER) | _named(at):
        raise WrongFields({"person": "This person was removed already"})


def _remove(record: CaseRecord, _: Values, at: Recording) -> None:
    for held in directory.members_of(at.case, uow=at.uow, role=Role.REVIEWER.value):
        if held.person == record.about:
            desk = at.desk
            directory.revoke(held.id, uow=at.uow, vault=desk.vault, clock=desk.clock, by=at.by)
    for one in holding(APPOINTED, at.case, at.uow, about=record.about):
        at.uow.save(replace(one, holds=False))
        if not _is_history(at):
            _notify(record, at)
    send_notice("reviewer-was-removed", at.case, record.id, at.uow, roles=[Role.SIGNATORY])


KINDS = (
    Kind(
        APPOINTED,
        "Appoint a reviewer",
        "A reviewer can read what is approved for the reviewer. Their name goes by email to the "
        "Department for Education and Ofsted, and for a local review to the Panel, unless they "
        "were told already.",
        (_WHO, *_INDEPENDENCE, _OUTSIDE, _DAY, _TOLD_ON),
        writes=Action.CASE_MANAGE,
        reads=Action.REVIEW_WRITE,
        button="Appoint the reviewer",
        done="The appointment has been recorded.",
        again="Appoint another reviewer",
        changeable=True,
        outcome="conflicts",
        asks=_asks,
        about=lambda values, _: values["person"],
        barred=not_commissioned,
        check=_check,
        dates=(
            Dated(FactKind.REVIEWER_APPOINTED, _DAY.name),
            Dated(FactKind.REVIEWER_NOTIFIED, _TOLD_ON.name, follows=_list_appointment),
        ),
        is_new_step=_is_new_appointment,
        then=_appoint,
        stands=_explain_why_appointment_stands,
        taken_back=_end_access,
        section="terms",
        order=20,
        status=_status,
    ),
    Kind(
        REMOVED,
        "Remove a reviewer",
        "Their access ends at once. Their work stays on the case, and the next reviewer gets the "
        "same documents. Those who were told of the appointment are told of this, but not why.",
        (_WHOM, *_WHY),
        stands="It ended their access. To give it again, appoint them.",
        writes=Action.CASE_MANAGE,
        reads=Action.REVIEW_WRITE,
        button="Remove the reviewer",
        done="The reviewer is removed. Their access has ended.",
        again="Remove another reviewer",
        outcome="why",
        asks=lambda at: (replace(_WHOM, options=as_options(_ever((at.case,), at), at)), *_WHY),
        about=lambda values, _: values["person"],
        barred=_nobody_to_remove,
        check=_check_removal,
        then=_remove,
        section="terms",
        order=30,
        status=lambda at: Status.DONE if holding(REMOVED, at.case, at.uow) else Status.IF_NEEDED,
    ),
)
