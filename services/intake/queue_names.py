"""The names behind the ids in a case's redaction queue, which only the front desk knows."""

from __future__ import annotations

import flask_smorest
from marshmallow import Schema, fields

from services.intake.domain.documents import Document
from services.intake.people.handlers import directory
from services.intake.people.ports import Desk
from services.intake.people.records import Agency
from shared.domain.policy import Action, Role, Target
from shared.web.guard import guarded

_REDACTING = frozenset({Role.REDACTION_OFFICER, Role.REDACTION_APPROVER})


class QueueNamesSchema(Schema):
    """Names by id."""

    names = fields.Dict(keys=fields.String(), values=fields.String(), required=True)


def blueprint(desk: Desk) -> flask_smorest.Blueprint:
    """The one route."""
    api = flask_smorest.Blueprint(
        "queue_names", __name__, url_prefix="/api/v1", description="Names for the redaction queue"
    )

    @api.get("/cases/<case>/queue-names")
    @guarded(Action.REGISTER_SEE, lambda args: Target(case=args["case"]))
    @api.response(200, QueueNamesSchema)
    def queue_names(case: str) -> dict[str, dict[str, str]]:
        """The case's redaction officers and second readers, and the agencies that sent to it."""
        with desk.uow_factory() as uow:
            members = directory.members_of(case, uow=uow)
            people = {one.person for one in members if one.role in _REDACTING}
            senders = [agency for (agency,) in uow.tally(Document, ("agency",), case=case)]
            agencies = {one.id: one.name for one in uow.find(Agency, id=senders)}
            return {"names": agencies | directory.names_of(people, uow=uow, vault=desk.vault)}

    return api
