"""The page on which two people agree to export one case, or every case."""

from collections.abc import Mapping
from hashlib import sha256

from flask import Blueprint, redirect, render_template, request, url_for
from marshmallow import Schema, fields, validate

from services.storage.handlers import export_agreements as agreements
from services.storage.web.retention.desk import RetentionDesk
from services.storage.web.retention.pages import Answer, target_of
from shared.crypto.keys import public_key_to_pem
from shared.domain.access.policy import Action
from shared.domain.errors import Conflict, Invalid, Refused
from shared.web.access.guard import guarded, identity
from shared.web.pages.forms import read_form

_STEPS = {
    "propose": (agreements.propose_export, "recipient"),
    "confirm": (agreements.confirm_export, "export"),
    "withdraw": (agreements.withdraw_export, "export"),
}


class ExportForm(Schema):
    """A step, with the recipient's key for a proposal and the export's id for the others."""

    step = fields.String(required=True, validate=validate.OneOf(list(_STEPS)))
    recipient = fields.String(load_default="")
    export = fields.String(load_default="")


def blueprint(desk: RetentionDesk) -> Blueprint:
    """The pages."""
    pages = Blueprint("export", __name__, template_folder="templates")

    @pages.route("/export", methods=["GET", "POST"])
    @guarded(Action.EXPORT_ALL)
    def every_case() -> Answer:
        return _answer_request(desk, "", url_for("export.every_case"))

    @pages.route("/cases/<case>/export", methods=["GET", "POST"])
    @guarded(Action.EXPORT_CASE, target_of(desk))
    def one_case(case: str) -> Answer:
        return _answer_request(desk, case, url_for("export.one_case", case=case))

    return pages


def _answer_request(desk: RetentionDesk, case: str, address: str) -> Answer:
    if request.method != "POST":
        return _render_page(desk, case, {}), 200
    form = read_form(ExportForm())
    if not form.ok:
        return _render_page(desk, case, {"": "Use one of the buttons on this page"}), 422
    take_step, field = _STEPS[form.values["step"]]
    value, actor, log = form.values[field], identity().actor, desk.vault.on_log
    try:
        desk.vault.turns.write(lambda uow: take_step(case, value, actor, uow=uow, log=log))
    except Invalid as error:
        typed = "" if "SECRET-KEY" in value.upper() else value
        return _render_page(desk, case, {field: error.message}, typed), 422
    except (Conflict, Refused) as error:
        status = 409 if isinstance(error, Conflict) else 403
        return _render_page(desk, case, {"": error.message}), status
    return redirect(address, 303)


def _render_page(desk: RetentionDesk, case: str, errors: Mapping[str, str], typed: str = "") -> str:
    log = desk.vault.on_log
    return render_template(
        "library/export.html",
        one=desk.vault.turns.read(lambda uow: agreements.find_agreement(case, uow=uow, log=log)),
        reference=desk.case(case).reference if case else "",
        signer=sha256(public_key_to_pem(log.signer.key.public_key())).hexdigest(),
        days=agreements.LIFETIME.days,
        me=identity().actor,
        back=url_for("retention.case_page", case=case) if case else url_for("retention.cases"),
        errors=errors,
        recipient=typed,
    )
