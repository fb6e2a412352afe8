"""Whether the manager and the partners read a case's documents with names, or only redacted."""

from services.intake.domain.case_records import CaseRecord, Field, FieldType, Values
from services.intake.handlers.case_records import Kind, Recording, add_record
from shared.domain.access.policy import Action

WITH_NAMES, REDACTED = "with-names", "redacted"


def _tell_redaction(record: CaseRecord, _values: Values, at: Recording) -> None:
    at.uow.emit(
        "reading.chosen",
        case=at.case,
        aggregate=f"{at.case}.reading",
        body={
            "names": record.outcome == WITH_NAMES,
            "number": at.uow.count(CaseRecord, case=at.case, record_kind=record.record_kind),
        },
    )


READING = Kind(
    name="reading",
    title="How the manager and the partners read documents",
    lead=(
        "This applies to every document in the case. Until you answer here, they read"
        " redacted copies only. Reviewers, relatives and the Panel always get redacted copies."
        " A reviewer can be given people's names only if you choose documents with names."
    ),
    fields=(
        Field(
            "reading",
            "What may the manager and the safeguarding partners read?",
            FieldType.CHOICE,
            missing="Choose what the manager and the partners may read",
            options=(
                (WITH_NAMES, "Documents with names", "As soon as they arrive"),
                (
                    REDACTED,
                    "Redacted copies only",
                    "Each document opens once it is approved for the safeguarding partners",
                ),
            ),
        ),
        Field("reason", "Why?", FieldType.TEXT),
    ),
    stands="It is a setting. Change it.",
    writes=Action.CASE_MANAGE,
    reads=Action.RETURN_READ,
    outcome="reading",
    then=_tell_redaction,
)


def allow_names(at: Recording) -> None:
    """What a case begins with: those who ask for the returns read them with names."""
    add_record(READING, {"reading": WITH_NAMES}, at)
