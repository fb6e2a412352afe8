"""The names behind the ids in a case's redaction queue, which only the front desk knows."""

import flask_smorest
from marshmallow import Schema, fields

from services.intake.domain.documents.accepted import (
    OWN_RECORDS,
    OWN_RECORDS_NAME,
    Document,
    DocumentState,
)
from services.intake.handlers.documents.checking import NOT_SCANNED, PARTLY_SCANNED
from services.intake.handlers.documents.uploads import FILE_NAME
from services.intake.people.handlers import directory
from services.intake.people.ports import Desk
from services.intake.people.records import Agency
from shared.domain.access.policy import Action, Role, Target
from shared.domain.errors import Refused
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.web.access.guard import guarded

_NOTES = {
    NOT_SCANNED: ", no antivirus check",
    PARTLY_SCANNED: ", antivirus check may be incomplete",
}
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
        """The case's redactors, the agencies that sent to it, and its files."""
        return {"names": find_names(desk.uow_factory, desk.vault, case, with_files=True)}

    return api


def find_names(
    units: UnitOfWorkFactory, vault: Vault, case: str, *, with_files: bool
) -> dict[str, str]:
    """As ``QueueNames``. Only files in force are named, and none once the key is destroyed."""
    with units() as uow:
        members = directory.members_of(case, uow=uow)
        people = {one.person for one in members if one.role in _REDACTING}
        senders = [agency for (agency,) in uow.tally(Document, ("agency",), case=case)]
        names = {one.id: one.name for one in uow.find(Agency, id=senders)}
        if OWN_RECORDS in senders:
            names[OWN_RECORDS] = OWN_RECORDS_NAME
        names |= directory.names_of(people, uow=uow, vault=vault)
        files = uow.find(Document, case=case, state=DocumentState.ACCEPTED) if with_files else []
    for one in files:
        names |= {f"{one.id}.note": _NOTES[found] for found in one.findings if found in _NOTES}
    try:
        opened = vault.open_values(case, FILE_NAME, [f.sealed_name for f in files]) if files else []
    except Refused as error:
        if error.code != "case-key-destroyed":
            raise
        return names
    return names | {one.id: name.decode() for one, name in zip(files, opened, strict=True)}
