"""Subject access and freedom of information requests: receipt, more time, answer and closure."""

import re
from collections.abc import Callable
from dataclasses import replace
from datetime import date
from functools import partial
from typing import Any

from services.intake.domain.case_records import CaseRecord, Field, FieldType, Values, WrongFields
from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.step_order import Step
from services.intake.handlers.case_records import TO, Kind, Notice, Recording
from services.intake.handlers.doubted_children import list_offered_labels
from services.intake.handlers.record_dates import Dated
from services.intake.review.handlers.holds import announce_request_hold
from services.intake.review.handlers.information_requests.answers import (
    NEITHER,
    NOT_AUTHORITY,
    NOT_HELD,
    find_next_step,
    load_letter,
)
from services.intake.review.handlers.information_requests.on_record import (
    ANSWER,
    CLARIFICATION,
    CLOSURE,
    EXTENSION,
    FOI,
    GIVEN,
    SUBJECT_ACCESS,
    InformationRequest,
    list_requests,
    reckon_clocks,
)
from services.intake.review.handlers.information_requests.refusal_notices import (
    FOI_EXEMPTIONS,
    QUALIFIED,
    REFUSED,
)
from services.intake.review.handlers.information_requests.requesters import (
    announce_case,
    announce_taken_back,
)
from services.intake.review.handlers.publication.public_reviews import PUBLIC
from shared.domain.access.policy import Action, Role
from shared.domain.calendar import in_words, start_of_day
from shared.domain.copies.audience import RELATIVE_LABEL
from shared.domain.ids import new_id

_F = FactKind


def _ask_day(label: str, hint: str = "") -> Field:
    return Field("on", label, FieldType.DAY, "Enter the date", hint, today=True)


_WHO = Field("requester", "Who asked?", missing="Enter who asked")
_WHAT = Field("wanted", "What did they ask for?", FieldType.TEXT, "Enter what they asked for")
_WHOSE = Field(
    "audience",
    "Who are they on the register?",
    FieldType.CHOICE,
    "Choose who they are on the register",
    "They will read this person's details, so check their identity first.",
    ((PUBLIC, "Not on the register", "To give them documents, add them to it first"),),
)
_SAR_DAY = _ask_day("When was it received?", "Or when proof of identity came, if you needed it")


def _ask_subject_access(at: Recording) -> tuple[Field, ...]:
    labels = list_offered_labels(at.case, at.uow, at.desk)
    people = [(f"FAMILY:{one}", one) for one in labels if re.fullmatch(RELATIVE_LABEL, one)]
    return (_WHO, replace(_WHOSE, options=(*people, *_WHOSE.options)), _WHAT, _SAR_DAY)


def _identify_request(_: Values, at: Recording) -> str:
    """A correction keeps the request's id, so it moves the clock and starts no other."""
    changed = at.uow.find(CaseRecord, case=at.case, id=at.changes)
    return changed[0].about if changed else new_id("ask")


def _announce(record: CaseRecord, at: Recording) -> None:
    """Tell the other services which requests are open."""
    if record.record_kind in {SUBJECT_ACCESS, FOI, CLOSURE}:
        announce_request_hold(at)
    if record.record_kind in {SUBJECT_ACCESS, CLOSURE}:
        announce_case(at)


def _announce_without(record: CaseRecord, at: Recording) -> None:
    _announce(record, at)
    if record.record_kind == SUBJECT_ACCESS and not record.replaces:
        announce_taken_back(record.about, at)


def _require_in_time(values: Values, fact: FactKind, at: Recording) -> None:
    """More time cannot be taken once the time has run out."""
    due = reckon_clocks(at, without=fact)[values[TO.name]].due
    if due and date.fromisoformat(values["on"]) > due.due_on:
        raise WrongFields({"on": f"This had to be done by {in_words(due.due_on)}"})


def _check_clarification(_: InformationRequest, values: Values, at: Recording) -> None:
    _require_in_time(values, _F.CLARIFICATION_ASKED, at)


def _list_asking(values: Values, _: Recording) -> list[Step]:
    asked_at = start_of_day(date.fromisoformat(values["on"]))
    return [Step("When you asked", asked_at, "on", is_day_only=True)]


def _check_extension(_: InformationRequest, values: Values, at: Recording) -> None:
    if values["state"] == "extended":
        _require_in_time(values, _F.ANSWER_EXTENDED, at)


def _check_answer(asked: InformationRequest, values: Values, _: Recording) -> None:
    answer, errors = values["answer"], {}
    if answer == GIVEN and not asked.is_foi and asked.audience == PUBLIC:
        errors["answer"] = "Add them to the register and change the request first"
    if answer == NOT_AUTHORITY and not asked.is_foi:
        errors["answer"] = "Choose another answer: this one is only for freedom of information"
    if values["exemptions"] and (not asked.is_foi or answer in {NOT_HELD, NOT_AUTHORITY}):
        errors["exemptions"] = "Untick the exemptions: they do not apply to this answer"
    elif asked.is_foi and answer in {REFUSED, NEITHER} and not values["exemptions"]:
        errors["exemptions"] = "Choose the exemptions that you rely on"
    if answer == REFUSED and not (values["words"] or (asked.is_foi and values["reasons"])):
        errors["words"] = "Enter why the request is refused"
    if errors:
        raise WrongFields(errors)


def _check_closure(asked: InformationRequest, values: Values, at: Recording) -> None:
    if values["state"] != "answered":
        if not values["note"]:
            raise WrongFields({"note": "Enter what happened"})
    elif step := find_next_step(asked, load_letter(asked, at), at):
        raise WrongFields({"state": f"The answer is not ready. {step}"})


_declare = partial(
    Kind, writes=Action.CASE_MANAGE, reads=Action.DECISION_SEE, shown_on="/information-requests"
)
_declare_request = partial(
    _declare,
    button="Record the request",
    done="The request has been recorded. Nothing in this case can be destroyed while it is open.",
    about=_identify_request,
    tells=Notice("information-requested", (Role.REDACTION_OFFICER, Role.REDACTION_APPROVER)),
    then=lambda record, _values, at: _announce(record, at),
    lifts="It no longer stops destruction, or holds back health records from the requester.",
    taken_back=_announce_without,
)


def _declare_step(
    name: str,
    title: str,
    lead: str,
    fields: tuple[Field, ...],
    check: Callable[[InformationRequest, Values, Recording], None],
    **more: Any,
) -> Kind:
    """A kind of which each request has one record."""

    def ask(at: Recording) -> tuple[Field, ...]:
        found = list_requests(at)
        options = [(one.id, one.title, one.received["requester"]) for one in found]
        return (replace(TO, options=options), *fields)

    def check_step(values: Values, at: Recording) -> None:
        (asked,) = (one for one in list_requests(at) if one.id == values[TO.name])
        if asked.clock.stopped_on and name != CLOSURE:
            raise WrongFields({TO.name: "This request is closed. Open it again first"})
        check(asked, values, at)

    return _declare(
        name,
        title,
        lead,
        (TO, *fields),
        asks=ask,
        about=lambda values, _: str(values[TO.name]),
        barred=lambda at: "" if reckon_clocks(at) else "Record the request first.",
        check=check_step,
        **more,
    )


KINDS = (
    _declare_request(
        SUBJECT_ACCESS,
        "Record a subject access request",
        "Somebody asks for their own information. You have one month to answer. Tell your data "
        "protection officer.",
        (_WHO, _WHOSE, _WHAT, _SAR_DAY),
        asks=_ask_subject_access,
        dates=(Dated(_F.SAR_RECEIVED, "on"),),
    ),
    _declare_request(
        FOI,
        "Record a freedom of information request",
        "Whoever asks, treat the answer as public. You have 20 working days. Check with your data "
        "protection officer which partner must answer.",
        (_WHO, _WHAT, _ask_day("When was it received?")),
        dates=(Dated(_F.FOI_RECEIVED, "on"),),
    ),
    _declare_step(
        CLARIFICATION,
        "Wait for clarification",
        "If you cannot answer until they say what they want, ask them yourself. The time limit "
        "is paused until you enter the date of their reply.",
        (
            _ask_day("When did you ask them?"),
            Field("replied_on", "When did they reply?", FieldType.DAY),
        ),
        _check_clarification,
        dates=(
            Dated(_F.CLARIFICATION_ASKED, "on"),
            Dated(_F.CLARIFICATION_RECEIVED, "replied_on", follows=_list_asking),
        ),
    ),
    _declare_step(
        EXTENSION,
        "Extend the time",
        "A complex subject access request gets two more months. A freedom of information request "
        "gets 20 more working days, only to weigh the public interest. Tell them why yourself, "
        "before the time runs out.",
        (
            Field(
                "state",
                "Is the time extended?",
                FieldType.CHOICE,
                "Choose whether the time is extended",
                options=(("extended", "Yes"), ("cancelled", "No, cancel the extension")),
            ),
            Field("reason", "Why?", FieldType.TEXT, "Enter the reason"),
            _ask_day("When did you tell them?"),
        ),
        _check_extension,
        outcome="state",
        dates=(
            Dated(_F.ANSWER_EXTENDED, "on", outcomes=("extended",)),
            Dated(_F.EXTENSION_CANCELLED, "on", outcomes=("cancelled",)),
        ),
    ),
    _declare_step(
        ANSWER,
        "Write the answer",
        "Lockgate turns this into a letter, with the schedule of documents and the requester's "
        "rights. You read it before "
        "it goes to the redaction officer and second reader.",
        (
            Field(
                "answer",
                "What is the answer?",
                FieldType.CHOICE,
                "Choose the answer",
                options=(
                    (GIVEN, "Give the documents in the schedule"),
                    (NOT_HELD, "Nothing is held"),
                    (REFUSED, "Refuse"),
                    (NEITHER, "Neither confirm nor deny"),
                    (
                        NOT_AUTHORITY,
                        "The partnership is not a public authority",
                        "For freedom of information only. The Act still covers each partner.",
                    ),
                ),
            ),
            Field(
                "words",
                "What else should the letter say?",
                FieldType.TEXT,
                hint="Explain a refusal. In all your answers on this page, do not name anybody "
                "or describe what is "
                "withheld.",
            ),
            Field(
                "exemptions",
                "Exemptions, for freedom of information only",
                FieldType.CHOICES,
                hint="The letter names them for the answer as a whole, never for one passage.",
                options=tuple(
                    (code, words, "Qualified") if code in QUALIFIED else (code, words)
                    for code, words in FOI_EXEMPTIONS.items()
                ),
            ),
            Field(
                "reasons",
                "Why does each exemption apply?",
                FieldType.TEXT,
                hint="Only for the exemptions above. Needed if anything is withheld.",
            ),
            Field(
                "balance",
                "Why does the public interest favour withholding?",
                FieldType.TEXT,
                hint="Needed for a qualified exemption. Give the arguments on both sides.",
            ),
        ),
        _check_answer,
        done="The answer is saved. It has not been sent.",
    ),
    _declare_step(
        CLOSURE,
        "Close the request",
        "This ends the request's deadline, and the request no longer stops the case's records "
        "from being destroyed. If you expect a complaint, "
        "set a legal hold.",
        (
            Field(
                "state",
                "What happened?",
                FieldType.CHOICE,
                "Choose what happened",
                options=(
                    ("answered", "They have the approved answer"),
                    ("answered-outside", "It was answered outside Lockgate"),
                    ("withdrawn", "It was withdrawn"),
                    ("reopened", "It is open again"),
                ),
            ),
            _ask_day("When?"),
            Field(
                "note", "Note", FieldType.TEXT, hint="Needed unless they have the approved answer"
            ),
        ),
        _check_closure,
        outcome="state",
        dates=(
            Dated(_F.REQUESTER_ANSWERED, "on", outcomes=("answered", "answered-outside")),
            Dated(_F.REQUESTER_WITHDREW, "on", outcomes=("withdrawn",)),
            Dated(_F.REQUEST_REOPENED, "on", outcomes=("reopened",)),
        ),
        then=lambda record, _values, at: _announce(record, at),
        taken_back=_announce,
    ),
)
