"""The canary finds each of these leaking routes, planted in an installation that has no other."""

from enum import StrEnum

import flask
import flask_smorest
import pytest
from marshmallow import Schema, fields

from services.intake import bootstrap
from shared.domain.access.policy import Action
from shared.domain.errors import Invalid
from shared.web.access.guard import guarded, subject
from tests.security.canary.markers import Markers
from tests.security.canary.site import open_site
from tests.security.canary.stages import Canary
from tests.security.canary.story import Story

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("without_ocr")]

MARKER = "register Adopter 1 address"
SECRET = Markers().make(MARKER)
_SIGNED_IN = guarded(Action.OWN_SESSION)
_LAYOUTS = {"brief": "", "everything": SECRET}
pages = flask.Blueprint("planted", __name__, url_prefix="/planted")
api = flask_smorest.Blueprint("planted_api", __name__, url_prefix="/api/v1/planted")


class Depth(StrEnum):
    """What a planted route can be asked for."""

    SHALLOW = "shallow"
    DEEP = "deep"


def _plant(name, view, method="GET", mark=_SIGNED_IN):
    pages.add_url_rule(f"/{name}", name, mark(view), methods=[method])


def _tell(condition):
    return SECRET if condition else "nothing"


def _ask(name):
    return flask.request.args.get(name, "")


def _look_up_in_set():
    return _tell(_ask("scope") in {"wide", "widest"})


def _refuse():
    raise Invalid("planted", f"That differs from {SECRET}.")


def _flash():
    flask.flash(f"Saved for {SECRET}. " * 3)
    return flask.redirect("https://example.org/", 303)


_FORM = """<html><a href="/planted/linked?side=back">More</a>
<form method="post" action="/planted/button"><button name="step" value="save">Save</button>
<button name="step" value="show">Show</button></form></html>"""

_plant("plain", lambda: SECRET)
_plant("any-value", lambda: _tell(_ask("debug")))
_plant("format", lambda: _tell(_ask("format") == "full"))
_plant("missing", lambda: SECRET if _ask("format").lower() == "full" else flask.abort(404))
_plant("two", lambda: _tell(_ask("format") == "full" and _ask("part") == "names"))
_plant("set", _look_up_in_set)
_plant("table", lambda: _LAYOUTS.get(_ask("layout"), ""))
_plant("enum", lambda: _tell(_ask("depth") and _find_depth(_ask("depth")) is Depth.DEEP))
_plant("page", lambda: _FORM)
_plant("linked", lambda: _tell(flask.request.args.to_dict().get("side", "")[::-1] == "kcab"))
_plant("public", lambda: _tell(subject().person), mark=guarded(Action.PUBLIC))
_plant("body", lambda: SECRET, "POST")
_plant("redirect", lambda: flask.redirect(f"/help?for={SECRET}", 303), "POST")
_plant("error", _refuse, "POST")
_plant("flash", _flash, "POST")
_plant("button", lambda: _tell(flask.request.form.get("step") == "show"), "POST")


def _find_depth(value):
    try:
        return Depth(value)
    except ValueError:
        return Depth.SHALLOW


@api.get("/declared")
@_SIGNED_IN
@api.arguments(Schema.from_dict({"day": fields.Date(), "all": fields.Boolean()}), location="query")
def _tell_by_day(query):
    return {"said": _tell("day" in query)}


@api.get("/format")
@_SIGNED_IN
@api.arguments(Schema.from_dict({"format": fields.String()}), location="query")
def _tell_by_format(query):
    return {"said": _tell(query.get("format") == "full")}


@api.post("/described")
@_SIGNED_IN
@api.arguments(Schema.from_dict({"depth": fields.Enum(Depth, by_value=True, required=True)}))
def _tell_for_a_valid_body(_body):
    return {"said": SECRET}


def test_each_planted_route_is_found(tmp_path, monkeypatch):
    """A father reads and writes everywhere; the places of his leaks are the planted routes."""
    create_app = bootstrap.create_app

    def create_with_planted(*service, blueprints, **more):
        return create_app(*service, blueprints=(*blueprints, pages, api), **more)

    monkeypatch.setattr(bootstrap, "create_app", create_with_planted)
    with open_site(tmp_path / "data") as site:
        story = Story(site)
        story.open_first_case()
        site.run_timers()
        canary = Canary(story, tmp_path)
        canary.read_everything(("father-a", "stranger"))
        canary.write_everything(("father-a", "stranger"))
    leaks = [canary.leaks[stage] for stage in ("open", "written")]
    assert [set(one) for one in leaks] == [{(MARKER, "father-a")}] * 2
    places = {one for found in leaks for one in found[MARKER, "father-a"]}
    found = {one.rpartition(" ")[2].partition("?")[0] for one in places}
    assert found == {one.path for one in site.routes if "/planted/" in one.path} - {"/planted/page"}
    assert "/planted/format?format=full" in places
