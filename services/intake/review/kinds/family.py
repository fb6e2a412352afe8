"""The hold on a relative, or the whole family, who is not to be told yet; and its lifting."""

from dataclasses import replace
from datetime import date

from services.intake.domain.case_records import CaseRecord, Field, FieldType, Values, WrongFields
from services.intake.handlers.case_records import Kind, Notice, Recording, values_of
from services.intake.people.handlers.directory import names_of
from services.intake.review.handlers.family.letters import relatives_of
from services.intake.review.handlers.holds import (
    MAY_BE_TOLD,
    NOT_TOLD,
    announce_holds,
    list_not_told,
)
from shared.domain.access.policy import Action, Role
from shared.domain.calendar import in_words

_FAMILY = "family"
_WHO = Field(
    "who",
    "Who is not to be told yet?",
    FieldType.CHOICE,
    "Choose who is not to be told yet",
    options=((_FAMILY, "The whole family"),),
)
_WHO_NOW = replace(_WHO, label="Who can be told now?", missing="Choose who can be told now")
_REST = (
    Field(
        "reason",
        "Why not?",
        FieldType.TEXT,
        "Enter why they are not told yet",
        hint="For example, the police have asked for time, or it would put someone at risk",
    ),
    Field(
        "again",
        "When will you look at this again?",
        FieldType.DAY,
        "Enter when you will look at this again",
        ahead=True,
    ),
)


def _list_relatives(at: Recording) -> dict[str, str]:
    return {
        person: f"{name} ({relative.label})"
        for relative in relatives_of(at)
        for person, name in relative.people.items()
    }


def _asks(at: Recording) -> tuple[Field, ...]:
    return (replace(_WHO, options=(*_WHO.options, *_list_relatives(at).items())), *_REST)


def _ask_who_now(at: Recording) -> tuple[Field, ...]:
    """Offer everybody who was ever held. One whose link has ended still holds his place."""
    records = at.uow.find(CaseRecord, case=at.case, record_kind=NOT_TOLD)
    people = {record.about for record in records} - {""}
    names = names_of(people, uow=at.uow, vault=at.desk.vault) | _list_relatives(at)
    is_family_held = any(not record.about for record in list_not_told(at.case, at.uow))
    hint = ("The whole family is held too, so nothing reaches them yet",) if is_family_held else ()
    options = [(person, name, *hint) for person, name in names.items() if person in people]
    return (replace(_WHO_NOW, options=(*_WHO.options, *options)),)


def _get_person(values: Values, _: Recording) -> str:
    return "" if values["who"] == _FAMILY else str(values["who"])


def _find_lifted(values: Values, at: Recording) -> str:
    """Return the id of the reason that is lifted, so that a later reason holds again."""
    for record in list_not_told(at.case, at.uow):
        if record.about == _get_person(values, at):
            return record.id
    raise WrongFields({"who": "There is no such hold. Choose one that Tell the family shows"})


def _is_due_again(at: Recording) -> bool:
    days = [record.due_on for record in list_not_told(at.case, at.uow) if record.due_on]
    return any(day <= at.desk.today() for day in days)


def _announce(_record: CaseRecord, _values: Values, at: Recording) -> None:
    announce_holds(at)


def _check(values: Values, at: Recording) -> None:
    """A later record replaces the one that stands, so its writer must have that one before her."""
    for standing in list_not_told(at.case, at.uow):
        if standing.about != _get_person(values, at):
            continue
        if standing.id != at.changes:
            raise WrongFields(
                {
                    "who": "They are held already, for a reason that this would replace",
                    f"/cases/{at.case}/{NOT_TOLD}?change={standing.id}": "Add to that reason",
                }
            )
        if not at.manages:
            _check_only_adds(values, standing, at)
            return  # The date is the one that stands, which may have come.
    if date.fromisoformat(values["again"]) <= at.desk.today():
        raise WrongFields({"again": "The date must be in the future"})


def _check_only_adds(values: Values, standing: CaseRecord, at: Recording) -> None:
    """Only the manager lifts a hold, so nobody else may weaken one."""
    [earlier] = values_of([standing], at.desk)
    # A browser may send the line breaks back differently.
    if " ".join(earlier["reason"].split()) not in " ".join(values["reason"].split()):
        raise WrongFields(
            {"reason": "Keep the earlier reason, and add yours. Only the manager can change it"}
        )
    if values["again"] != earlier["again"]:
        day = in_words(date.fromisoformat(earlier["again"]))
        raise WrongFields({"again": f"Keep the date {day}. Only the manager can change it"})


KINDS = (
    Kind(
        NOT_TOLD,
        "Why the family is not told yet",
        "The family should be told what was decided and why. If that must wait, record the "
        "reason. They keep what they have, but get nothing new except an answer to subject access, "
        "until the manager lifts the hold. The manager is reminded on the date that you give.",
        (_WHO, *_REST),
        lifts="What only this entry held back can then go to the family.",
        writes=Action.REVIEW_WRITE,
        reads=Action.REVIEW_WRITE,
        button="Save the reason",
        done="The hold is set. A reminder will come on that date.",
        due="again",
        reminds=Notice("family-not-told", (Role.MANAGER,)),
        reminds_while=_is_due_again,
        asks=_asks,
        about=_get_person,
        check=_check,
        then=_announce,
        shown_on="/family",
    ),
    Kind(
        MAY_BE_TOLD,
        "Lift the hold on telling the family",
        "A hold on one relative, one on the whole family and one by proceedings are each lifted "
        "separately. As soon as none is left, they can read every letter and document that was "
        "approved for them meanwhile, and are emailed about it. Withdraw anything that is out of "
        "date first.",
        (_WHO_NOW,),
        writes=Action.CASE_MANAGE,
        reads=Action.REVIEW_WRITE,
        button="Lift the hold",
        done="The hold is lifted.",
        asks=_ask_who_now,
        about=_find_lifted,
        barred=lambda at: "" if list_not_told(at.case, at.uow) else "Nobody is held as not told.",
        then=_announce,
        shown_on="/family",
    ),
)
