"""The API of readers' messages and the partnership's answers."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.intake.api.schemas import Input, RequestSchema
from services.intake.domain.messages import UNANSWERED, Message, MessageState
from services.intake.front import Front, actor
from services.intake.review.handlers.messages import agency_questions, answers
from services.intake.review.handlers.messages import from_readers as messages
from services.intake.review.handlers.messages.agency_questions import QuestionStage
from services.intake.review.handlers.overview import board
from shared.domain.access.policy import Action
from shared.ports.unit_of_work import UnitOfWork
from shared.web.access.guard import guarded, subject


class NewMessageSchema(Input):
    """A comment or question, about the case or about a document and a page of it.

    With a ``passage`` (a marked passage's ``ask_with``) it is for that document's agency.
    """

    message = fields.String(required=True)
    document = fields.String(load_default="")
    page = fields.Integer(strict=True, load_default=0)
    passage = fields.String(load_default="")


class ForwardSchema(Input):
    """What the agency is asked."""

    question = fields.String(required=True)


class TypedAnswerSchema(Input):
    """An agency's answer to a question."""

    answer = fields.String(required=True)


class AnswerUploadSchema(Schema):
    """The upload that a typed answer became, and the id that its document will have."""

    id = fields.String()
    document = fields.String()


class NewAnswerSchema(Input):
    """An answer, which takes the place of any earlier one."""

    answer = fields.String(required=True)


class MessageSchema(Schema):
    """A message. Its sender is given the ``answer`` only in the state ``answered``.

    Only a question for an agency has a ``stage``, and ``answers``, which are ids of documents.
    """

    id = fields.String()
    person = fields.String()
    audience = fields.String()
    document = fields.String()
    page = fields.Integer()
    sent_at = fields.AwareDateTime()
    state = fields.String(metadata={"enum": [one.value for one in MessageState]})
    message = fields.String()
    answer = fields.String()
    passage = fields.String()
    citation = fields.String()
    stage = fields.String(metadata={"enum": [one.value for one in QuestionStage]})
    answers = fields.List(fields.String())


def add(api: Blueprint, front: Front) -> None:
    """The routes of the reader, the manager and the agency."""
    _add_passing_on(api, front)
    readers = guarded(Action.MESSAGE_SEND, target=front.of_case)

    @api.get("/cases/<case>/messages")
    @readers
    @api.response(200, MessageSchema(many=True))
    def own_messages(case: str) -> Any:
        """Your own messages to the partnership, newest first."""
        with front.units() as uow:
            sender = messages.sender_of(case, subject(), uow)
            found = messages.own_messages(sender, uow=uow, desk=front.desk)
            shown = _describe(found, uow)
        waits = {"state": MessageState.OPEN}
        return [one | (waits if one["state"] in UNANSWERED else {}) for one in shown]

    @api.post("/cases/<case>/messages")
    @readers
    @api.arguments(NewMessageSchema)
    @api.response(201, MessageSchema)
    def send_message(sent: dict[str, Any], case: str) -> Any:
        """Write to the partnership."""
        with front.units() as uow:
            sender = messages.sender_of(case, subject(), uow)
            made = messages.send(
                sender,
                sent["message"],
                sent["document"],
                sent["page"],
                uow=uow,
                desk=front.desk,
                passage=sent["passage"],
            )
            [shown] = _describe(messages.opened([made], uow=uow, desk=front.desk), uow)
            uow.commit()
        return shown

    @api.get("/cases/<case>/questions")
    @guarded(Action.CASE_MANAGE, target=front.of_case)
    @api.response(200, MessageSchema(many=True))
    def questions(case: str) -> Any:
        """Every reader's messages on a case, oldest first."""
        with front.units() as uow:
            found = uow.find(Message, case=case, order_by="sent_at")
            return _describe(messages.opened(found, uow=uow, desk=front.desk, unchecked=True), uow)

    @api.post("/questions/<message>/answer")
    @guarded(Action.CASE_MANAGE, target=front.of_message)
    @api.arguments(NewAnswerSchema)
    @api.response(202, MessageSchema)
    def answer_question(sent: dict[str, Any], message: str) -> Any:
        """Answer a message. The answer is checked before its reader sees it."""
        with front.units() as uow:
            made = answers.answer(message, sent["answer"], by=actor(), uow=uow, desk=front.desk)
            shown = messages.opened([made], uow=uow, desk=front.desk, unchecked=True)[0]
            uow.commit()
        return _shown(shown)


def _add_passing_on(api: Blueprint, front: Front) -> None:
    @api.post("/questions/<message>/forward")
    @guarded(Action.REQUEST_ISSUE, target=front.of_message)
    @api.arguments(ForwardSchema)
    @api.response(201, RequestSchema)
    def forward_question(sent: dict[str, Any], message: str) -> Any:
        """Pass a reviewer's question on to the agency, as a request. To decline it, answer it."""
        with front.units() as uow:
            made = agency_questions.forward_question(
                message, sent["question"], by=actor(), uow=uow, desk=front.desk
            )
            shown = board.shown_request(made, uow=uow, desk=front.desk)
            uow.commit()
        return shown

    @api.post("/requests/<request_id>/answer")
    @guarded(Action.UPLOAD_MAKE, target=front.of_request)
    @api.arguments(TypedAnswerSchema)
    @api.response(202, AnswerUploadSchema)
    def send_answer(sent: dict[str, Any], request_id: str) -> Any:
        """Answer a question in words, which become a document."""
        with front.units() as uow:
            return agency_questions.send_typed_answer(
                request_id, sent["answer"], by=actor(), uow=uow, desk=front.desk
            )


def _describe(found: list[messages.Opened], uow: UnitOfWork) -> list[dict[str, Any]]:
    progress = agency_questions.find_progress([one.message for one in found], uow)
    more = {
        key: {"stage": one.stage, "answers": [name.id for name in one.answers]}
        for key, one in progress.items()
    }
    return [_shown(one) | more.get(one.message.id, {}) for one in found]


def _shown(one: messages.Opened) -> dict[str, Any]:
    words = {"message": one.text, "answer": one.answer}
    names = MessageSchema().fields.keys() - {*words, "stage", "answers"}
    return {name: getattr(one.message, name) for name in names} | words
