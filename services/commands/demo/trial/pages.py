"""The pages of the trial installation, which ``lockgate run`` alone adds to the front desk."""

from functools import partial
from typing import Any, cast
from urllib.parse import urlsplit

from flask import Blueprint, Flask, Response, g, render_template, request

from services.commands.demo import extra
from services.commands.demo.stories.people import PLAYERS, WORK
from services.commands.demo.trial import trying_a_file
from services.commands.demo.trial.examples import Loader
from services.commands.demo.trial.installation import Trial, is_local
from services.hosting.composition import Site
from services.intake.domain.requests.asking import AgencyRequest
from services.intake.people.pages.session import go
from services.intake.people.pages.sign_in import enter
from services.intake.people.records import CaseMembership
from shared.domain.access.policy import NOWHERE, Action, Role
from shared.domain.errors import Refused
from shared.domain.ids import is_id
from shared.domain.loopback import is_loopback
from shared.settings import Settings
from shared.web.access.guard import guarded, identity, subject
from shared.web.access.origin import check_origin
from shared.web.access.paths import safe_next
from shared.web.access.tokens import TRIAL_COOKIE, put_cookie
from shared.web.pages.layout import first_page
from shared.web.problems import is_api

TRIAL = "/trial"
_FATHERS = {"family-one": "Father A", "family-two": "Father B"}
_FORWARDING = (
    "forwarded",
    "x-forwarded-",
    "x-real-ip",
    "via",
    "true-client-ip",
    "cf-connecting-ip",
)


def open_trial(site: Site, given: Settings) -> bool:
    """Add the pages if this is a trial, and say so. ``given`` are the operator's own settings."""
    trial = Trial(given, site.people)
    if not is_local(given) or not trial.people():
        return False
    own_panel = given.panel_key_file or given.panel_mailbox
    front = next(one.web for one in site.services if not one.mount)
    cast(Flask, front).register_blueprint(blueprint(trial, Loader(trial, may_send=not own_panel)))
    for service in site.services:
        _add_bar(cast(Flask, service.web), trial)
    return True


def _add_bar(app: Flask, trial: Trial) -> None:
    @app.before_request
    def find_people() -> None:
        """Ahead of the view, which may draw its page inside a unit of work."""
        if subject().person and not is_api() and _was_picked(trial):
            g.trial_people = trial.people()

    @app.template_global()
    def trial_bar() -> dict[str, Any] | None:
        """Who the visitor is and can become, and the case and document that she is on."""
        people = g.get("trial_people")
        if not people:
            return None
        jobs = {one.key: one.job for one in PLAYERS} | _FATHERS
        return {
            "people": [(one, jobs[one], people[one].id) for one in WORK if one in people],
            "addresses": [(player.job, player.email) for player in PLAYERS if player.key in people],
            "case": g.get("target", NOWHERE).case or request.args.get("case", ""),
            "document": (request.view_args or {}).get("document", ""),
        }


def blueprint(trial: Trial, loader: Loader) -> Blueprint:
    """Picking a person and loading examples; each answers 404 unless it is a trial right now."""
    pages = Blueprint("trial", __name__, template_folder="../templates")

    def is_on() -> bool:
        return _is_direct(trial.settings) and bool(trial.people())

    @pages.app_url_value_preprocessor
    def hide(_endpoint: str | None, _values: dict[str, Any] | None) -> None:
        """Runs ahead of the guard, whose refusal of a form would show that the address exists."""
        if f"{request.path}/".startswith(f"{TRIAL}/") and not is_on():
            raise Refused("trial-over", "There is nothing here.", hidden=True)

    @pages.app_template_global()
    def trial_state() -> dict[str, Any] | None:
        return _state(trial, loader) if is_on() else None

    @pages.app_template_global()
    def trial_token() -> str:
        """Somebody who was picked needs no code; who signed in with one is asked as usual."""
        people = trial.people() if _was_picked(trial) else {}
        key = next((key for key, one in people.items() if one.id == subject().person), "")
        return trial.token(key) if key else ""

    @pages.get(TRIAL)
    @guarded(Action.PUBLIC)
    def trial_page() -> str:
        return render_template("demo/trial.html")

    @pages.post(f"{TRIAL}/examples")
    @guarded(Action.PUBLIC)
    def load_examples() -> Response:
        loader.start()
        return go(TRIAL)

    @pages.post(f"{TRIAL}/sign-in")
    @guarded(Action.PUBLIC)
    def pick() -> Response:
        return _sign_in(trial, request.form.get("person", ""), request.form.get("next"))

    @pages.post(f"{TRIAL}/switch")
    @guarded(Action.PUBLIC, token=False)  # the bar stands on other services' pages too
    def switch() -> Response:
        check_origin(strict=True)
        key, case, document = (request.form.get(one, "") for one in ("person", "case", "document"))
        return _sign_in(trial, key, _find_page(trial, key, case, document))

    trying_a_file.add(pages, trial, partial(_sign_in, trial))
    return pages


def _sign_in(trial: Trial, key: str, address: str | None) -> Response:
    person, signed_in = trial.sign_in(key)
    onward = go(safe_next(address))
    put_cookie(onward, TRIAL_COOKIE, signed_in.session_cookie.partition(".")[0], https=False)
    return enter(trial.desk, person, signed_in, onward)


def _find_page(trial: Trial, key: str, case: str, document: str) -> str:
    """Where this person works on a case. Any other page carries the case on to the next switch."""
    person = trial.people().get(key)
    if not (person and is_id(case)):
        return "/"
    with trial.desk.uow_factory() as uow:
        held = uow.find(CaseMembership, case=case, person=person.id, revoked_at=None)
        asked = uow.find(AgencyRequest, case=case, agency=person.agency or "")
    roles = frozenset(Role(one.role) for one in held)
    if roles & {Role.REDACTION_OFFICER, Role.REDACTION_APPROVER}:
        return f"/redaction/documents/{document}" if document else f"/redaction/cases/{case}/board"
    if roles & {Role.MANAGER, Role.SIGNATORY} or Role.AUDITOR in person.roles:
        return f"/cases/{case}"
    start = "/library/" if roles else first_page(frozenset(map(Role, person.roles)))
    requests = (f"/requests/{one.id}" for one in asked if one.is_known_to_agency)
    return next(requests, f"{start}?case={case}")


def _was_picked(trial: Trial) -> bool:
    return request.cookies.get(TRIAL_COOKIE) == identity().session and _is_direct(trial.settings)


def _is_direct(settings: Settings) -> bool:
    """Whether a browser on this machine asked for this machine, with nothing in between."""
    try:
        asked = urlsplit(f"//{request.headers.get('Host', '')}")
        own = is_loopback(asked.hostname or "") and asked.port == settings.port
    except ValueError:
        return False
    forwarded = any(name.lower().startswith(_FORWARDING) for name, _ in request.headers)
    return own and not forwarded and is_loopback(request.remote_addr or "")


def _state(trial: Trial, loader: Loader) -> dict[str, Any]:
    jobs, present = {one.key: one.job for one in PLAYERS}, trial.people()
    loading = loader.loading  # read first: an example that ends meanwhile is then not missed
    return {
        "people": [(key, jobs[key], work) for key, work in WORK.items() if key in present],
        "examples": [(one, jobs[one.person], loader.address(one)) for one in loader.examples],
        "loading": loading,
        "failed": loader.failed,
        "install": "" if extra.is_installed() else extra.INSTALL,
    }
