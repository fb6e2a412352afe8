"""The words by which a case's manager and partners recognise it."""

from services.intake.domain.case_records import Field
from services.intake.handlers.case_records import Kind
from shared.domain.access.policy import Action

WORKING_TITLE = Kind(
    "working-title",
    "Working title",
    "Only the managers and partners on this case see it. It is never in an email or in the pack "
    "for the Panel.",
    (
        Field(
            "title",
            "What do you call this case?",
            hint="A few words, such as Baby with a head injury. People near your screen may see it",
        ),
    ),
    writes=Action.CASE_MANAGE,
    reads=Action.DECISION_SEE,
    button="Save the title",
    done="The working title is saved.",
)

KINDS = (WORKING_TITLE,)
