"""The API that sends the terms of reference or the briefing, and says where each stands."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.intake.front import Front, actor
from services.intake.handlers.case_records import Recording
from services.intake.review.handlers.local_review.shared_texts import (
    SHARED_TEXTS,
    TERMS_TEXT,
    SharedText,
)
from services.intake.review.handlers.local_review.terms import terms_of
from shared.domain.access.policy import Action
from shared.domain.document_names import title_of
from shared.web.access.guard import guarded


class SharedTextSchema(Schema):
    """``document`` has the present words, and is ``shared`` once its readers' copy is proved.

    Terms also have their ``version``, and each party's answer to it.
    """

    document = fields.String()
    shared = fields.Boolean()
    version = fields.Integer()
    agreed = fields.Boolean()
    answers = fields.Dict(keys=fields.String(), values=fields.String())


def add(api: Blueprint, front: Front) -> None:
    """Two routes for each text."""
    for text in SHARED_TEXTS:
        _add(api, front, text)


def _add(api: Blueprint, front: Front, text: SharedText) -> None:
    @api.get(f"/cases/<case>/{text.place}", endpoint=f"read-{text.place}")
    @guarded(Action.REVIEW_WRITE, target=front.of_case)
    @api.doc(summary=f"{title_of(text.purpose)}: how far it is on its way to {text.reader}.")
    @api.response(200, SharedTextSchema)
    def read(case: str) -> Any:
        with front.units() as uow:
            return _shown(text, Recording(case, actor(), uow, front.desk))

    @api.post(f"/cases/<case>/{text.place}", endpoint=f"send-{text.place}")
    @guarded(Action.CASE_MANAGE, target=front.of_case)
    @api.doc(summary=f"{title_of(text.purpose)}: send it for redaction, as a document.")
    @api.response(201, SharedTextSchema)
    def send(case: str) -> Any:
        with front.units() as uow:
            at = Recording(case, actor(), uow, front.desk)
            document = text.send(at).document
            return _shown(text, at) | {"document": document}


def _shown(text: SharedText, at: Recording) -> dict[str, Any]:
    sent, terms = text.sent(at), terms_of(at) if text is TERMS_TEXT else None
    found: dict[str, Any] = {
        "document": sent.upload.document if sent else "",
        "shared": bool(sent and sent.ready_at),
    }
    if terms:
        answers = {one.code: terms.answer(one) for one in terms.parties}
        found |= {"version": terms.version, "agreed": terms.agreed, "answers": answers}
    return found
