"""Signing in, setting up the second factor, and taking up an invitation."""

from flask import (
    Blueprint,
    Response,
    make_response,
    render_template,
    request,
    session,
)
from marshmallow import Schema, fields, validate

from services.intake.people import domain
from services.intake.people.handlers import directory
from services.intake.people.handlers.account_changes import agreements
from services.intake.people.handlers.signing_in import sign_in
from services.intake.people.handlers.signing_in.sessions import SignedIn
from services.intake.people.pages.secret_fields import make_secret_field
from services.intake.people.pages.session import go
from services.intake.people.ports import Desk
from services.intake.people.records import Person
from shared.domain.access.policy import Action
from shared.domain.errors import Conflict, Invalid, LockgateError, Refused
from shared.ports.retry import commit_with_retry
from shared.web.access.guard import guarded, identity
from shared.web.access.paths import SIGN_IN, safe_next
from shared.web.access.tokens import (
    DEVICE_PATH,
    SESSION_PATH,
    access_cookie,
    device_cookie,
    put_cookie,
    session_cookie,
)
from shared.web.pages.forms import Form, read_form

PROVEN_FOR = 600
"""Seconds between password and code."""


class _Password(Schema):
    email = fields.String(
        required=True,
        validate=validate.Length(1, 320, error="Enter your email address"),
        error_messages={"required": "Enter your email address"},
    )
    password = make_secret_field("Enter your password", 1024)


class _Code(Schema):
    code = make_secret_field("Enter the code", 40)


class _NewPassword(Schema):
    password = make_secret_field("Enter a password", 1024)


def blueprint(desk: Desk) -> Blueprint:
    """The pages of signing in over the desk's ports."""
    pages = Blueprint("sign_in", __name__, template_folder="../templates")
    _add_password(pages, desk)
    _add_code(pages, desk)
    _add_enrolment(pages, desk)
    _add_invitation(pages, desk)
    return pages


# --- password and code ------------------------------------------------------------------------


def _add_password(pages: Blueprint, desk: Desk) -> None:
    @pages.get(SIGN_IN)
    @guarded(Action.PUBLIC)
    def sign_in_page() -> Response | str:
        if identity().subject.person:
            return go(safe_next(request.args.get("next")))
        return render_template("people/sign_in.html", form=Form(), next=_next())

    @pages.post(SIGN_IN)
    @guarded(Action.PUBLIC)
    def sign_in_send() -> Response:
        form = read_form(_Password())
        if not form.ok:
            return _again("people/sign_in.html", form, 422)
        try:
            proven = check_password(desk, form.values["email"], form.values["password"])
        except Refused as error:
            return _again("people/sign_in.html", _failed(form, "email", error), _status(error))
        _remember(proven, desk)
        step = "code" if proven.enrolled else "enrol"
        return go(f"{SIGN_IN}/{step}", wanted=_next())


def _add_code(pages: Blueprint, desk: Desk) -> None:
    @pages.get(f"{SIGN_IN}/code")
    @guarded(Action.PUBLIC)
    def code_page() -> Response | str:
        if not _proven(desk):
            return go(SIGN_IN, wanted=_next())
        return render_template("people/code.html", form=Form(), next=_next())

    @pages.post(f"{SIGN_IN}/code")
    @guarded(Action.PUBLIC)
    def code_send() -> Response:
        proven = _proven(desk)
        if not proven:
            return go(SIGN_IN, wanted=_next())
        form = read_form(_Code())
        if not form.ok:
            return _again("people/code.html", form, 422)
        try:
            signed_in = check_code(desk, proven, form.values["code"])
        except (Refused, Conflict) as error:
            return _again("people/code.html", _failed(form, "code", error), _status(error))
        return enter(desk, proven.person, signed_in, go(_next()))


def check_code(desk: Desk, proven: sign_in.Proven, code: str) -> SignedIn:
    """Check the second factor of whoever sends this request."""
    return sign_in.check_code(
        proven.person,
        code,
        untrusted_device=device_of(desk),
        uow_factory=desk.uow_factory,
        vault=desk.vault,
        key=desk.key,
        clock=desk.clock,
        sign=desk.sign,
        revision=proven.revision,
    )


def check_password(desk: Desk, email: str, password: str) -> sign_in.Proven:
    """Check the password of whoever sends this request."""
    return sign_in.check_password(
        email,
        password,
        address=request.remote_addr or "",
        untrusted_device=device_of(desk),
        uow_factory=desk.uow_factory,
        key=desk.key,
        passwords=desk.passwords,
        clock=desk.clock,
    )


# --- second factor ----------------------------------------------------------------------------


def _add_enrolment(pages: Blueprint, desk: Desk) -> None:
    def begun(proven: sign_in.Proven) -> sign_in.Enrolment:
        with desk.uow_factory() as uow:
            enrolment = sign_in.begin_enrolment(
                proven.person, uow=uow, vault=desk.vault, revision=proven.revision
            )
            uow.commit()
        return enrolment

    @pages.get(f"{SIGN_IN}/enrol")
    @guarded(Action.PUBLIC)
    def enrol_page() -> Response | str:
        proven = _proven(desk)
        if not proven:
            return go(SIGN_IN, wanted=_next())
        enrolment = begun(proven)
        return render_template("people/enrol.html", form=Form(), enrolment=enrolment, next=_next())

    @pages.get(f"{SIGN_IN}/enrol.svg")
    @guarded(Action.PUBLIC)
    def enrol_picture() -> Response:
        proven = _proven(desk)
        if not proven:
            raise Refused("not-proven", "There is nothing here.", hidden=True)
        return Response(begun(proven).svg, mimetype="image/svg+xml")

    @pages.post(f"{SIGN_IN}/enrol")
    @guarded(Action.PUBLIC)
    def enrol_send() -> Response:
        proven = _proven(desk)
        if not proven:
            return go(SIGN_IN, wanted=_next())
        form = read_form(_Code())
        if not form.ok:
            return _again("people/enrol.html", form, 422, enrolment=begun(proven))
        try:
            signed_in, codes = sign_in.finish_enrolment(
                proven.person,
                form.values["code"],
                uow_factory=desk.uow_factory,
                vault=desk.vault,
                key=desk.key,
                clock=desk.clock,
                sign=desk.sign,
                revision=proven.revision,
            )
        except Refused as error:
            failed = _failed(form, "code", error)
            return _again("people/enrol.html", failed, _status(error), enrolment=begun(proven))
        page = render_template("people/recovery_codes.html", codes=codes, next=_next())
        return enter(desk, proven.person, signed_in, make_response(page))


# --- invitations ------------------------------------------------------------------------------


def _find_invited(secret: str, desk: Desk) -> Person | Response:
    """Return whose link it is, or the page that says why it cannot be used now."""
    with desk.uow_factory() as uow:
        try:
            link = directory.check_invitation(secret, uow=uow, key=desk.key, clock=desk.clock)
        except Refused:
            # A link that never existed gets the same page, so a stranger learns nothing.
            days = domain.INVITATION_LIFE.days
            return make_response(render_template("people/invitation_over.html", days=days), 404)
        if agreements.waiting(link, desk.clock.now(), uow):
            return _again("people/link_waits.html", Form(), 409)
        return uow.get(Person, link.person)


def _add_invitation(pages: Blueprint, desk: Desk) -> None:
    @pages.get("/invitations/<secret>")
    @guarded(Action.PUBLIC)
    def invitation_page(secret: str) -> Response | str:
        found = _find_invited(secret, desk)
        if not isinstance(found, Person):
            return found
        return render_template("people/invitation.html", form=Form())

    @pages.post("/invitations/<secret>")
    @guarded(Action.PUBLIC)
    def invitation_send(secret: str) -> Response:
        form, found = read_form(_NewPassword()), _find_invited(secret, desk)
        if not isinstance(found, Person):
            return found
        try:
            if form.ok:
                email = directory.view(found, desk.vault).email
                domain.check_password(form.values["password"], email)
        except Invalid as error:
            form = _failed(form, "password", error)
        if not form.ok:
            return _again("people/invitation.html", form, 422)
        hashed = desk.passwords.hash(form.values["password"])
        with desk.uow_factory() as uow:
            person = directory.accept_invitation(
                secret, hashed, uow=uow, key=desk.key, clock=desk.clock, vault=desk.vault
            )
            revision = uow.get(Person, person).access_revision
            uow.commit()
        _remember(sign_in.Proven(person, enrolled=False, revision=revision), desk)
        return go(f"{SIGN_IN}/enrol")


# --- helpers ----------------------------------------------------------------------------------


def _remember(proven: sign_in.Proven, desk: Desk) -> None:
    """Note in the form cookie that the password was right; the cookie is renewed for it."""
    session.clear()
    session["proven"] = [proven.person, int(desk.clock.now().timestamp())]
    session["proven-revision"] = proven.revision


def _proven(desk: Desk) -> sign_in.Proven | None:
    """Whose password this browser showed, if that was lately and their access is as it was."""
    person, moment = session.get("proven", ["", 0])
    age = desk.clock.now().timestamp() - moment
    if not 0 <= age <= PROVEN_FOR:
        return None
    with desk.uow_factory() as uow:
        found = uow.find(Person, id=person, access_revision=session.get("proven-revision", 0))
    return sign_in.Proven(person, found[0].totp_on, found[0].access_revision) if found else None


def enter(desk: Desk, person: str, signed_in: SignedIn, response: Response) -> Response:
    """``response`` with the cookies of a session that has just begun."""
    uow, known = desk.uow_factory(), device_of(desk)
    device = commit_with_retry(
        lambda: sign_in.note_device(person, known, uow=uow, key=desk.key, clock=desk.clock), uow
    )
    session.clear()
    https = desk.https
    put_cookie(response, access_cookie(https=https), signed_in.access_token, https=https)
    put_cookie(
        response,
        session_cookie(https=https),
        signed_in.session_cookie,
        https=https,
        path=SESSION_PATH,
    )
    if device:
        name, days = device_cookie(https=https), domain.DEVICE_LIFE.days
        put_cookie(response, name, device, https=https, path=DEVICE_PATH, days=days)
    return response


def device_of(desk: Desk) -> str:
    """The cookie by which this browser may be known."""
    return request.cookies.get(device_cookie(https=desk.https), "")


def _next() -> str:
    return safe_next(request.values.get("next"))


def _failed(form: Form, name: str, error: LockgateError) -> Form:
    return Form({}, form.typed, {name: error.message})


def _status(error: LockgateError) -> int:
    if error.code == "too-many-attempts":
        return 429
    return 409 if isinstance(error, Conflict) else 403


def _again(template: str, form: Form, status: int, **more: object) -> Response:
    page = render_template(template, form=form, errors=form.errors, next=_next(), **more)
    return make_response(page, status)
