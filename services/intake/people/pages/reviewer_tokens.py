"""The page on which a reviewer makes a token, and she or the case's manager revokes it."""

from collections.abc import Mapping
from typing import Any, cast

from flask import Blueprint, Response, flash, make_response, redirect, render_template
from marshmallow import Schema, fields, validate

from services.intake.domain.cases import Case
from services.intake.people.handlers import directory, reviewer_tokens
from services.intake.people.handlers.reviewer_tokens import DAYS_MESSAGE, LONGEST_DAYS, Ending
from services.intake.people.handlers.signing_in import sign_in
from services.intake.people.pages.secret_fields import make_secret_field
from services.intake.people.pages.token_forms import answer_repeated_form, read_form_key
from services.intake.people.ports import Desk
from services.intake.people.records import Person, ReviewerToken
from shared.domain.access.policy import Action, Target
from shared.domain.errors import Refused
from shared.domain.ids import new_id
from shared.ports.retry import commit_with_retry
from shared.web.access.guard import guarded, may, require, subject
from shared.web.pages.forms import Form, read_form

_PAGE = "/account/tokens"
_USUAL_DAYS = 28
_ENDINGS = {
    Ending.REVOKED: "Revoked",
    Ending.SIGNED_OUT: "Ended: signed out everywhere",
    Ending.PASSWORD_CHANGED: "Ended: the password was changed",
    Ending.ACCOUNT_RESET: "Ended: the account was reset",
    Ending.DEACTIVATED: "Ended: the account was deactivated",
    Ending.ROLE_REMOVED: "Ended: no longer the reviewer",
    Ending.ACCESS_CLOSED: "Ended with the access to the documents",
    Ending.RESTORED: "Ended: Lockgate was restored from a backup",
}


class _ReviewerTokenForm(Schema):
    case = fields.String(required=True, error_messages={"required": "Choose a case"})
    days = fields.Integer(
        required=True,
        validate=validate.Range(1, LONGEST_DAYS, error=DAYS_MESSAGE),
        error_messages={"required": DAYS_MESSAGE, "invalid": DAYS_MESSAGE},
    )
    code = make_secret_field("Enter the code", 40)


def blueprint(desk: Desk) -> Blueprint:
    """Return the pages over the desk's ports."""
    pages = Blueprint("reviewer_tokens", __name__, template_folder="../templates")

    def find_target(args: Mapping[str, Any]) -> Target:
        with desk.uow_factory() as uow:
            token = uow.get(ReviewerToken, args["reviewer_token"])
        return Target(case=token.case, people=frozenset({token.person}))

    @pages.get(_PAGE)
    @guarded(Action.OWN_ACCOUNT)
    def tokens_page() -> str:
        return _render(desk, _make_blank_form())

    @pages.post(_PAGE)
    @guarded(Action.OWN_ACCOUNT)
    def make_token() -> Response:
        form = read_form(_ReviewerTokenForm())
        if not form.ok:
            return make_response(_render(desk, _without_code(form, form.errors)), 422)
        require(Action.REVIEWER_TOKEN_MAKE, Target(case=form.values["case"]))
        form_key = read_form_key()
        # This comes before the code is checked: the first sending used it up, so it would be
        # refused for the wrong reason, and would count as a guess.
        if form_key and _has_made_token(desk, form_key):
            return answer_repeated_form(_PAGE)
        try:
            secret = _confirm_and_issue(desk, form_key, **form.values)
        except Refused as error:
            return make_response(_render(desk, _without_code(form, {"code": error.message})), 422)
        return make_response(_render(desk, _make_blank_form(), secret))

    @pages.post(f"{_PAGE}/<reviewer_token>/revoke")
    @guarded(Action.REVIEWER_TOKEN_REVOKE, target=find_target)
    def revoke_token(reviewer_token: str) -> Response:
        now, me = desk.clock.now(), subject().person
        with desk.uow_factory() as uow:
            reviewer_tokens.end(Ending.REVOKED, now, uow, desk.vault, by=me, id=reviewer_token)
            uow.commit()
        flash("The token was revoked.", "success")
        return cast(Response, redirect(_PAGE, 303))

    return pages


def _has_made_token(desk: Desk, form_key: str) -> bool:
    with desk.uow_factory() as uow:
        return uow.count(ReviewerToken, person=subject().person, idempotency_key=form_key) > 0


def _confirm_and_issue(desk: Desk, form_key: str | None, case: str, days: int, code: str) -> str:
    """Use up the code and return a new token's secret. Raises Refused as ``confirm_presence``."""
    me = subject().person
    with desk.uow_factory() as uow:
        revision = uow.get(Person, me).access_revision
    sign_in.confirm_presence(
        me, code, uow_factory=desk.uow_factory, vault=desk.vault, key=desk.key, clock=desk.clock
    )
    uow = desk.uow_factory()

    def issue() -> str:
        # A reset between the code and this moment could not end a token that did not exist yet.
        sign_in.still_proven(me, revision, uow)
        return reviewer_tokens.issue(me, case, days, uow=uow, desk=desk, idempotency_key=form_key)

    return commit_with_retry(issue, uow)  # the code is used up, so the request cannot be repeated


def _make_blank_form() -> Form:
    return Form({}, {"days": _USUAL_DAYS}, {})


def _without_code(form: Form, errors: Mapping[str, str]) -> Form:
    typed = {name: value for name, value in form.typed.items() if name != "code"}
    return Form({}, typed, dict(errors))


def _render(desk: Desk, form: Form, secret: str = "") -> str:
    me, now = subject(), desk.clock.now()
    cases = sorted({role.case for role in me.memberships})
    reviewed = [case for case in cases if may(Action.REVIEWER_TOKEN_MAKE, Target(case=case))]
    managed = [case for case in cases if may(Action.REVIEWER_TOKEN_REVOKE, Target(case=case))]
    uow = desk.uow_factory()

    def collect_facts() -> dict[str, Any]:
        own = reviewer_tokens.list_recent(now, uow, person=me.person)
        of_cases = reviewer_tokens.list_recent(now, uow, case=managed)
        others = [token for token in of_cases if token.person != me.person]
        shown_cases = {*reviewed, *(token.case for token in (*own, *others))}
        holders = {token.person for token in others}
        return {
            "own": own,
            "others": others,
            "references": {case.id: case.reference for case in uow.find(Case, id=[*shown_cases])},
            "names": directory.names_of(holders, uow=uow, vault=desk.vault),
        }

    facts = commit_with_retry(collect_facts, uow)  # a new token is shown this once
    return render_template(
        "people/reviewer_tokens.html",
        **facts,
        choices=[(case, facts["references"][case]) for case in reviewed],
        manages=bool(managed),
        secret=secret,
        idempotency_key=new_id("key"),
        now=now,
        endings=_ENDINGS,
        longest_days=LONGEST_DAYS,
        form=form,
        errors=form.errors,
        back="/account",
    )
