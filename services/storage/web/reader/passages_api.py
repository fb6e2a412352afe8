"""The API of the passages that a recipient marks."""

from dataclasses import asdict
from typing import Any

from marshmallow import Schema, fields, validate

from services.storage.handlers.reader.reading import ReleaseView
from services.storage.web.reader.passages import Passage, Passages
from services.storage.web.reader.reading import Reader, open_for_page
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded, subject

_COUNT = validate.Range(0, 1_000_000)


class NewPassageSchema(Schema):
    """Words of the page, and a note. ``near`` letters, without spaces, stand before them."""

    quotation = fields.String(required=True)
    text = fields.String(load_default="")
    near = fields.Integer(load_default=0, validate=_COUNT)


class PassageNoteSchema(Schema):
    """A passage's note. Send the ``version`` that you last saw."""

    text = fields.String(required=True)
    version = fields.Integer(load_default=0, validate=_COUNT)


class PassageQuestionSchema(Schema):
    """The id of a message, and of each file that answers it."""

    id = fields.String()
    answers = fields.List(fields.String())


class MarkedPassageSchema(PassageNoteSchema):
    """A passage. Once its words are in no copy of yours, ``item`` is null and nothing is quoted.

    To ask its agency, send a message with ``document``, and with ``ask_with`` as its ``passage``.
    """

    id = fields.String()
    document = fields.String()
    item = fields.String(allow_none=True)
    page = fields.Integer()
    citation = fields.String()
    quotation = fields.String()
    saved_at = fields.AwareDateTime()
    questions = fields.List(fields.Nested(PassageQuestionSchema))
    ask_with = fields.String()


def add(api: Any, reader: Reader) -> None:
    """The routes."""
    desk, passages = reader.desk, Passages(reader)
    own = guarded(Action.RELEASE_READ, lambda args: desk.release_target(args["release"]))

    def describe(view: ReleaseView, passage: Passage) -> dict[str, Any]:
        return asdict(passage) | {
            "item": passage.item and passage.item.id,
            "questions": [
                {"id": one.id, "answers": [item.id for item in one.answers]}
                for one in passage.questions
            ],
            "ask_with": passages.seal_for_question(view, passage),
        }

    @api.get("/releases/<release>/passages")
    @own
    @api.response(200, MarkedPassageSchema(many=True))
    def list_passages(release: str) -> list[dict[str, Any]]:
        """The passages that you marked. Each page quoted is put on record as opened."""
        view = desk.readable(release, subject())
        return [describe(view, one) for one in passages.list_all(view)]

    @api.post("/releases/<release>/files/<item>/pages/<int:page>/passages")
    @own
    @api.arguments(NewPassageSchema)
    @api.response(201, MarkedPassageSchema)
    def mark_passage(sent: dict[str, Any], release: str, item: str, page: int) -> dict[str, Any]:
        """Mark a passage. Case, accents and spaces in ``quotation`` do not count."""
        view, file = open_for_page(desk, release, item, subject())
        made = passages.mark(view, file, page, sent["quotation"], sent["text"], sent["near"])
        return describe(view, made)

    @api.put("/releases/<release>/passages/<passage>")
    @own
    @api.arguments(PassageNoteSchema)
    @api.response(200, PassageNoteSchema)
    def save_passage_note(sent: dict[str, Any], release: str, passage: str) -> Passage:
        """Save your note on a passage. If it changed since ``version``, both texts are kept."""
        view = desk.readable(release, subject())
        return passages.save_note(view, passage, sent["text"], sent["version"])

    @api.delete("/releases/<release>/passages/<passage>")
    @own
    @api.response(204)
    def remove_passage(release: str, passage: str) -> None:
        """Remove a passage and its note."""
        passages.remove(desk.readable(release, subject()), passage)
