"""The API of a case's board: where each document stands, its recipients, and who works on it."""

from dataclasses import asdict
from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.redaction.handlers.approving.board import allocation
from services.redaction.handlers.approving.board.listing import Row, load_board
from services.redaction.handlers.approving.board.work_queue import Stage
from services.redaction.web.desk import Desk
from services.redaction.web.names.labels_api import WithdrawsSchema
from shared.domain.access.policy import Action
from shared.domain.copies.audience import Audience
from shared.domain.errors import Conflict
from shared.web.access.guard import get_case_target, guarded, identity


def _ids(most: int) -> fields.List[str]:
    return fields.List(fields.String(), required=True, validate=validate.Length(1, most))


class BoardRowSchema(Schema):
    """A document. Of its ``chosen`` recipients, ``released`` have it, ``waiting`` need approval."""

    id = fields.String()
    title = fields.String()
    agency = fields.String()
    stage = fields.String(
        validate=validate.OneOf([str(one) for one in Stage if one is not Stage.PASSAGES])
    )
    pages = fields.Integer()
    seen = fields.Integer()
    marks = fields.Integer()
    decided = fields.Integer()
    chosen = fields.List(fields.String())
    released = fields.List(fields.String())
    waiting = fields.List(fields.String())
    to_choose = fields.List(
        fields.String(), metadata={"description": "Relatives whose passages nobody has chosen yet."}
    )
    officer = fields.String()
    second_reader = fields.String()
    last_opened_by = fields.String()


class CaseBoardSchema(Schema):
    """The documents, the audiences that can be chosen, and the role of each redactor by id."""

    documents = fields.List(fields.Nested(BoardRowSchema))
    audiences = fields.List(fields.String())
    staff = fields.Dict(keys=fields.String(), values=fields.String())
    documents_behind = fields.Boolean(
        metadata={"description": "Documents of the case have yet to catch up, so counts may rise."}
    )


class RecipientsSchema(Schema):
    """``give`` these documents to these audiences, or do not; ``withdraw`` agrees to end copies."""

    documents = _ids(5000)
    audiences = _ids(100)
    give = fields.Boolean(required=True)
    withdraw = fields.Boolean(load_default=False)
    dry_run = fields.Boolean(load_default=False)


class ChosenSchema(WithdrawsSchema):
    """``skipped`` cannot go to some of the audiences; ``for_later`` holds for later returns too."""

    skipped = fields.List(fields.String())
    for_later = fields.List(fields.String())


class AssignmentSchema(Schema):
    """Give these documents to an officer or second reader; with an empty ``person``, to nobody."""

    documents = _ids(5000)
    person = fields.String(required=True)


def blueprint(desk: Desk) -> Blueprint:
    """The routes."""
    api = Blueprint("redaction_board_api", __name__, url_prefix="/api/v1")

    @api.get("/cases/<case>/board")
    @guarded(Action.REGISTER_SEE, get_case_target)
    @api.response(200, CaseBoardSchema)
    def show_board(case: str) -> dict[str, Any]:
        """Every document of the case with its recipients and progress."""
        board = load_board(case, desk.units, desk.vault, with_typed=False)
        rows = [_describe(one) for one in board.rows]
        return {
            "documents": rows,
            "audiences": board.audiences,
            "staff": board.staff,
            "documents_behind": board.has_documents_behind,
        }

    @api.post("/cases/<case>/recipients")
    @guarded(Action.REDACTION_ALLOCATE, get_case_target)
    @api.arguments(RecipientsSchema)
    @api.response(200, ChosenSchema)
    def choose_recipients(body: dict[str, Any], case: str) -> dict[str, Any]:
        """Choose who is to get documents; with ``dry_run``, only say what that would withdraw."""
        documents, give = body["documents"], body["give"]
        audiences = [str(Audience.parse(one)) for one in body["audiences"]]
        with desk.units() as uow:
            held = [] if give else allocation.list_copies_held(case, documents, audiences, uow)
            if body["dry_run"]:
                return {"withdraws": held}
            if held and not body["withdraw"]:
                raise Conflict(
                    "copies-held", "This withdraws copies. Send it again with withdraw set to true."
                )
            chosen = allocation.choose_recipients(
                case, documents, audiences, give=give, person=identity().actor, uow=uow,
                vault=desk.vault,
            )  # fmt: skip
            uow.commit()
        return {"withdraws": held, **asdict(chosen)}

    @api.post("/cases/<case>/assignments")
    @guarded(Action.REDACTION_ALLOCATE, get_case_target)
    @api.arguments(AssignmentSchema)
    @api.response(204)
    def assign_work(body: dict[str, Any], case: str) -> None:
        """Give the work on documents to a colleague."""
        with desk.units() as uow:
            allocation.assign_work(
                case, body["documents"], body["person"], person=identity().actor, uow=uow,
                vault=desk.vault,
            )  # fmt: skip
            uow.commit()

    return api


def _describe(row: Row) -> dict[str, Any]:
    work = row.work
    return {
        "id": row.id,
        "title": row.called,
        "agency": work.review.agency,
        # A program can choose a relative's passages itself, as a second reader.
        "stage": Stage.SECOND_READER if work.stage is Stage.PASSAGES else work.stage,
        **asdict(row.progress),
        "chosen": work.copies.wanted,
        "released": work.copies.released,
        "waiting": work.copies.missing,
        "to_choose": work.to_choose,
        "officer": work.officer,
        "second_reader": work.second_reader,
        "last_opened_by": work.holder,
    }
