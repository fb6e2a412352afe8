"""A relative's part in a review. The manager records each step here; a relative, their own."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Any

from services.intake.domain.case_records import (
    CaseRecord,
    Field,
    FieldType,
    Values,
    WrongFields,
)
from services.intake.domain.next_step import Status
from services.intake.handlers.case_records import Kind, Link, Recording, add_record
from services.intake.notices import send_notice
from services.intake.people.domain import clean_name
from services.intake.review.handlers.family import taking_part
from services.intake.review.handlers.family.letters import relatives_of
from services.intake.review.handlers.family.taking_part import (
    ADD,
    REMOVE,
    participant,
    participants,
)
from services.intake.review.handlers.holds import list_not_told
from services.intake.review.handlers.local_review.commissioned import not_commissioned
from shared.domain.access.policy import Action, Role
from shared.domain.errors import Invalid

OVERVIEW = "/family-part"
WHO = Field("who", "Which relative?", FieldType.CHOICE, "Choose a relative")
WAYS = (
    ("phone", "A phone call"),
    ("text", "A text message"),
    ("email", "An email"),
    ("letter", "A letter"),
    ("meeting", "Face to face"),
    ("advocate", "Through an advocate"),
)


def who_field(at: Recording) -> Field:
    """The question which relative, with those of this case."""
    options = [
        (person, f"{name} ({one.label})")
        for one in relatives_of(at)
        for person, name in one.people.items()
    ]
    return replace(WHO, options=options)


def _asks(rest: tuple[Field, ...], at: Recording) -> tuple[Field, ...]:
    return (who_field(at), *rest)


def _nobody(at: Recording) -> str:
    return "" if relatives_of(at) else "No relative is on this case. Add one under People."


def _step(
    name: str,
    title: str,
    lead: str,
    fields: tuple[Field, ...],
    check: Callable[[Values, Recording], None] | None,
    then: Callable[[CaseRecord, Values, Recording], None],
    *,
    barred: Callable[[Recording], str] = _nobody,
    **wording: Any,
) -> Kind:
    """One record holds for each relative, and only the manager reads them."""
    return Kind(
        name,
        title,
        lead,
        (WHO, *fields),
        writes=Action.CASE_MANAGE,
        reads=Action.CASE_MANAGE,
        outcome=fields[0].name,
        asks=partial(_asks, fields),
        about=lambda values, _: str(values["who"]),
        barred=barred,
        check=check,
        then=then,
        shown_on=OVERVIEW,
        stands="A relative's wishes and invitation stand. Record what they want now.",
        **wording,
    )


def _may_be_invited(values: Values, at: Recording) -> None:
    if list_not_told(at.case, at.uow, participant(values["who"], at).audience):
        raise WrongFields(
            {"who": "It is on record that they are not to be told yet. Lift that hold first"}
        )


def _invite(record: CaseRecord, values: Values, at: Recording) -> None:
    if values["email"] == "yes" and participant(record.about, at).gets_emails:
        send_notice("family-invited", at.case, record.id, at.uow, people=[record.about])


def _is_invited(values: Values, at: Recording) -> None:
    if (
        values["part"] == "yes"
        and taking_part.INVITATION not in participant(values["who"], at).said
    ):
        raise WrongFields({"part": "An invitation to take part must come first"})


def _settle_emails(record: CaseRecord, _: Values, at: Recording) -> None:
    taking_part.settle_emails(record.about, at)


def _check_advocate(values: Values, at: Recording) -> None:
    has_one = participant(values["who"], at).advocate_name
    if values["wish"] == REMOVE:
        return
    if has_one:
        raise WrongFields({"name": "There can be one advocate. Remove the other one first"})
    try:
        clean_name(values["name"])
    except Invalid as error:
        raise WrongFields({"name": error.message}) from error
    if not values["reach"]:
        raise WrongFields({"reach": "Enter their phone number or email address"})


def _follow_wish(record: CaseRecord, _: Values, at: Recording) -> None:
    if record.outcome == REMOVE:
        taking_part.shut_advocate_out(record.about, at)


INVITATION = _step(
    taking_part.INVITATION,
    "Invite a relative to take part",
    "Speak to them first if you can. Once invited, they can say yes or no on their own page, "
    "and send what they would like the review to know.",
    (
        Field(
            "email",
            "Should Lockgate email them their link?",
            FieldType.CHOICE,
            "Choose whether Lockgate emails them",
            hint="The email does not say what it is about. No email is sent if they have asked "
            "not to get one.",
            options=(("yes", "Yes"), ("no", "No, I will tell them myself")),
        ),
    ),
    _may_be_invited,
    _invite,
    barred=lambda at: not_commissioned(at) or _nobody(at),
    button="Invite them",
    done="They are invited.",
)
CHOICE = _step(
    taking_part.CHOICE,
    "Record whether a relative takes part",
    "They can decline at any time and need give no reason. Lockgate then sends them no emails. "
    "Their link still works, so that they can change their mind.",
    (
        Field(
            "part",
            "Do they want to take part?",
            FieldType.CHOICE,
            "Choose yes or no",
            options=(("yes", "Yes"), ("no", "No")),
        ),
    ),
    _is_invited,
    _settle_emails,
)
WAY = _step(
    taking_part.WAY,
    "Record how to contact a relative",
    "This replaces all that they said before about contact. Lockgate emails them only if they "
    "choose email, at any time, to the address that it has.",
    (
        Field("way", "Best way to get in touch", FieldType.CHOICE, "Choose a way", options=WAYS),
        Field("safe_time", "Safe times", hint="Leave this empty if any time is safe."),
        Field("where", "New number or address", hint="Leave this empty if it has not changed."),
        Field("needs", "Help with reading or talking", hint="Like large print or an interpreter."),
    ),
    None,
    _settle_emails,
)
ADVOCATE = _step(
    taking_part.ADVOCATE,
    "Record a relative's choice of advocate",
    "The relative chooses. An advocate gets no access until you have checked and approved them, "
    "and loses it as soon "
    "as they are removed.",
    (
        Field(
            "wish",
            "What do they want?",
            FieldType.CHOICE,
            "Choose what they want",
            options=((ADD, "To add an advocate"), (REMOVE, "To remove their advocate")),
        ),
        Field("name", "Name of the advocate", hint="Needed to add one."),
        Field("reach", "Their phone number or email address", hint="Needed to add one."),
    ),
    _check_advocate,
    _follow_wish,
)
OWN_STEPS = {"choice": CHOICE, "way": WAY, "advocate": ADVOCATE}
"""What a relative records themselves, by the last part of its address."""


def choose(kind: Kind, untrusted: Values, at: Recording) -> CaseRecord:
    """A relative records a choice about themselves, and the managers are told.

    Raises what ``oneself`` and ``add_record`` raise.
    """
    record = add_record(kind, {**untrusted, "who": taking_part.oneself(at).person}, at)
    send_notice("family-chose", at.case, record.id, at.uow, roles=[Role.MANAGER])
    return record


def _status(at: Recording) -> Status:
    people = participants(at)
    if any(one.advocate_waits for one in people):
        return Status.URGENT
    undecided = [one for one in people if not one.outcome(taking_part.CHOICE)]
    if not people or any(taking_part.INVITATION not in one.said for one in undecided):
        return Status.TO_DO
    return Status.WAITING if undecided else Status.DONE


KINDS = (INVITATION, CHOICE, WAY, ADVOCATE)
LINKS = (
    Link(
        "The family takes part", "/cases/{}" + OVERVIEW, Action.CASE_MANAGE, "family", 10, _status
    ),
)
