"""Typed text shows only while redaction's check of it stands: answers, and all other texts."""

from dataclasses import replace

from services.intake.domain.messages import Message, MessageState
from services.intake.domain.text_checks import SecretsNote
from services.intake.handlers import register_people, text_checks
from services.intake.handlers.desk import SERVICE, Desk
from services.intake.notices import send_notice
from services.intake.review.handlers.decision.completing import settle_cover
from services.intake.review.handlers.messages.answers import ask_for_check
from services.intake.review.handlers.messages.from_readers import log_step
from shared.contracts.envelope import Event
from shared.domain.access.policy import Role
from shared.ports.unit_of_work import UnitOfWork


def on_answer_checked(event: Event, uow: UnitOfWork, desk: Desk) -> None:
    """``answer.checked``: show the answer and tell the sender, or tell the managers why not."""
    body = event.body
    if body["message"].startswith(f"{text_checks.PREFIX}-"):
        text_checks.on_checked(event, uow, desk)
        settle_cover(event.case, body["message"], uow, desk)
        return
    message = uow.get(Message, body["message"])
    if message.state is not MessageState.CHECKING or message.answer_object != body["object"]:
        return
    version = body["register_version"]
    if text_checks.is_outdated(message.case, version, message.secret_changes, uow):
        ask_for_check(message, uow)
        return
    message = replace(message, marks=tuple(body["marks"]), register_version=version)
    facts = {"object": body["object"], "register": version, "places": len(message.found)}
    log_step("answer-checked", message, SERVICE, desk, **facts)
    if message.found:
        uow.save(replace(message, state=MessageState.STOPPED))
        text_checks.call_second_reader(message.case, message.id, message.found, uow)
        send_notice("answer-stopped", message.case, message.id, uow, roles=[Role.MANAGER])
        return
    uow.save(replace(message, state=MessageState.ANSWERED, told=True))
    if not message.told:
        send_notice("message-answered", message.case, message.id, uow, people=[message.person])


def on_people_listed(event: Event, uow: UnitOfWork) -> None:
    """``register.people-listed``: keep it, and hide each answer until it is checked against it."""
    register_people.on_people_listed(event, uow)
    _check_again(event.case, event.body["version"], uow)


def on_secrets_changed(event: Event, uow: UnitOfWork) -> None:
    """``secrets.changed``: hide each answer and text until it is checked against them."""
    if known := uow.find(SecretsNote, id=event.case):
        uow.save(replace(known[0], changes=known[0].changes + 1))
    else:
        uow.add(SecretsNote(event.case, 1))
    _check_again(event.case, 0, uow)


def _check_again(case: str, register_version: int, uow: UnitOfWork) -> None:
    text_checks.check_again(case, register_version, uow)
    for message in uow.find(Message, case=case, state=MessageState.ANSWERED):
        if text_checks.is_outdated(case, message.register_version, message.secret_changes, uow):
            ask_for_check(message, uow)
