"""What a person knows of the pack: that it went another way, that the Panel acknowledged it."""

from datetime import datetime

from services.intake.domain.case_records import Field, FieldType, Values, WrongFields
from services.intake.domain.deadlines.facts import FactKind
from services.intake.handlers.case_records import Kind, Recording
from services.intake.handlers.deadlines import timeline
from services.intake.review.handlers.panel.pack_sent import note_pack
from services.intake.review.kinds.correspondence import HOW_SENT
from shared.domain.access.policy import Action


def _not_notified(at: Recording) -> str:
    if timeline(at.case, at.uow).fact(FactKind.SIN_SENT):
        return ""
    return "Record the serious incident notification first."


def _not_sent(at: Recording) -> str:
    if timeline(at.case, at.uow).first((FactKind.PANEL_SENT, FactKind.PANEL_RECEIVED)):
        return ""
    return "The pack has not been sent yet. If it went another way, record that first."


def _after_sending(values: Values, at: Recording) -> None:
    sent = timeline(at.case, at.uow).fact(FactKind.PANEL_SENT)
    acknowledged = datetime.fromisoformat(values["acknowledged_at"])
    if sent and acknowledged < sent.happened_at.replace(second=0, microsecond=0):
        raise WrongFields({"acknowledged_at": "The time must be after the pack was sent"})


KINDS = (
    Kind(
        "pack-sent",
        "Record that the pack went another way",
        "This records the rapid review as sent, which ends its deadline. If the partners have "
        "signed and Lockgate has "
        "not sent the pack yet, it will not send it.",
        (
            *HOW_SENT,
            Field("note", "Note", FieldType.TEXT, hint="For example, who sent it and to whom."),
        ),
        writes=Action.CASE_MANAGE,
        reads=Action.DECISION_SEE,
        button="Record as sent",
        done="Lockgate has recorded that the pack went another way.",
        outcome="way",
        happened="sent_at",
        facts=dict.fromkeys(("email", "file-transfer", "post"), FactKind.PANEL_SENT),
        barred=_not_notified,
        then=lambda _record, values, at: note_pack(at.case, values["sent_at"], at.uow),
    ),
    Kind(
        "pack-acknowledged",
        "Record the Panel\N{RIGHT SINGLE QUOTATION MARK}s acknowledgement",
        "Record it when the Panel has answered, by email or by telephone. The deadline ended "
        "when the pack was sent.",
        (
            Field(
                "acknowledged_at",
                "When did the Panel acknowledge the pack?",
                FieldType.INSTANT,
                "Enter when the Panel acknowledged the pack",
            ),
            Field("reference", "Reference that the Panel gave"),
        ),
        writes=Action.CASE_MANAGE,
        reads=Action.DECISION_SEE,
        button="Record the acknowledgement",
        done="The acknowledgement has been recorded.",
        happened="acknowledged_at",
        facts={"": FactKind.PANEL_RECEIVED},
        barred=_not_sent,
        check=_after_sending,
        then=lambda record, values, at: note_pack(
            at.case, values["acknowledged_at"], at.uow, acknowledgement=record.id
        ),
    ),
)
