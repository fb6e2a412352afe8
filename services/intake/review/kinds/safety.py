"""Immediate safety: what must be done at once, which the partners can be told before the rest."""

from dataclasses import replace

from services.intake.domain.case_records import CaseRecord, Field, FieldType, Values
from services.intake.handlers.case_records import Kind, Notice, Recording, holding
from services.intake.review.handlers.rapid_review.writing import SAFETY_ACTION, SAFETY_SHARED
from services.intake.review.handlers.start.case_details import load_case_details
from shared.domain.access.policy import Action, Role


def _no_reminder_when_done(record: CaseRecord, values: Values, at: Recording) -> None:
    if values["done"] == "yes":
        at.uow.save(replace(record, reminded=True))


def _nothing_to_share(at: Recording) -> str:
    if not holding(SAFETY_ACTION, at.case, at.uow):
        return "Add an immediate safety action first."
    if not at.desk.staff.signatories(at.case, at.uow):
        return "No safeguarding partner is on this case yet. Add them first."
    return ""


ACTION = Kind(
    SAFETY_ACTION,
    "Immediate safety actions",
    "Record what must be done now to keep this child, and any other child, safe. Lockgate does not "
    "contact the owner: speak to them yourself. If a child is in danger now, ring 999.",
    (
        Field("what", "What must be done?", FieldType.TEXT, "Enter what must be done"),
        Field(
            "owner",
            "Who owns it?",
            missing="Enter who owns the action",
            hint="A role and an agency, for example Team manager, children's social care",
        ),
        Field("due", "By when?", FieldType.DAY, "Enter the date for the action", ahead=True),
        Field(
            "done",
            "Is it done?",
            FieldType.CHOICE,
            "Choose whether it is done",
            hint="If not, the manager is reminded on that date",
            options=(("no", "Not yet"), ("yes", "Yes")),
        ),
    ),
    writes=Action.REVIEW_WRITE,
    reads=Action.REVIEW_WRITE,
    many=True,
    button="Save the action",
    leave_button="Save and go to the case",
    done="The action is saved.",
    outcome="done",
    due="due",
    reminds=Notice("safety-action-due", (Role.MANAGER,)),
    then=_no_reminder_when_done,
    offers=lambda at: {"what": load_case_details(at.case, uow=at.uow, desk=at.desk).safety_action},
    shown_on="/rapid-review",
)

SHARED = Kind(
    SAFETY_SHARED,
    "Share the immediate safety actions",
    "Each safeguarding partner on the case gets an email that asks them to read the actions now.",
    (),
    stands="Lockgate emailed the partners.",
    writes=Action.REVIEW_WRITE,
    reads=Action.REVIEW_WRITE,
    button="Share the actions with the partners",
    done="The partners are being asked by email to read the actions.",
    tells=Notice("safety-actions-shared", (Role.SIGNATORY,)),
    barred=_nothing_to_share,
    shown_on="/rapid-review",
)

KINDS = (ACTION, SHARED)
