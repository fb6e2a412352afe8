"""Doctor tries the identity provider and Notify, signing nobody in and sending no text."""

import uuid
from dataclasses import replace

import pytest
from flask import Flask, request

from services.commands.doctor.check import ATTENTION, BROKEN, OK
from services.commands.doctor.readiness import check_readiness
from shared.settings import load_settings
from tests.platform_kit import served
from tests.server_processes.glewlwyd import Glewlwyd
from tests.servers import started
from tests.simulators.notify import WORDS, NotifySimulator


def find_check(name, **given):
    """One line of intake's group."""
    found = check_readiness(replace(load_settings(), **given), "intake", None)
    return next(one for one in found if one.name == name)


def check_client(folder, issuer, client, secret):
    """The identity provider's line, which never shows the secret."""
    file = folder / "client.secret"
    file.write_text(secret)
    given = {"oidc_issuer": issuer, "oidc_client_id": client, "oidc_client_secret_file": file}
    found = find_check("identity provider", **given)
    assert secret not in repr(found)
    return found


@pytest.mark.server
def test_a_real_provider_accepts_only_the_right_secret(tmp_path):
    """Its client may use no grant but the code."""
    with started(Glewlwyd) as real:
        client, secret = real.add_client(f"{load_settings().base_url}/sign-in/work/return")
        assert check_client(tmp_path, real.issuer, client, secret).verdict == OK
        assert "expired" in check_client(tmp_path, real.issuer, client, "stale").finding


@pytest.mark.parametrize(
    ("kind", "secret", "verdict", "says"),
    [
        ("authorization_code", "current", OK, "accepts"),
        ("authorization_code", "stale", BROKEN, "expired"),
        ("client_credentials", "current", OK, "accepts"),
        ("client_credentials", "stale", BROKEN, "expired"),
        ("neither", "stale", ATTENTION, "does not show"),
        ("busy", "current", BROKEN, "does not answer"),
        ("other issuer", "current", BROKEN, "issuer"),
    ],
)
def test_a_secret_is_accepted_only_where_it_was_looked_at(tmp_path, kind, secret, verdict, says):
    """``kind`` is the grant for which the provider looks at the secret first, or its fault."""
    app = Flask(__name__)

    @app.get("/.well-known/openid-configuration")
    def describe():
        names = ("authorization_endpoint", "token_endpoint", "jwks_uri")
        issuer = f"{url}/other" if kind == "other issuer" else url
        return {"issuer": issuer, **{name: f"{url}/{name}" for name in names}}

    @app.post("/token_endpoint")
    def answer():
        if request.form["grant_type"] == kind and request.authorization.password != "current":
            return {"error": "invalid_client"}, 401
        if request.form["grant_type"] == kind == "client_credentials":
            return {"access_token": "opaque"}
        return {"error": "invalid_grant"}, 503 if kind == "busy" else 400

    with served(app) as url:
        found = check_client(tmp_path, url, "lockgate", secret)
    assert (found.verdict, says in found.finding) == (verdict, True), found


@pytest.mark.parametrize(
    ("fault", "says"),
    [
        ({}, "accepts the key"),
        ({"key": f"other-{uuid.UUID(int=1)}-{uuid.UUID(int=2)}"}, "does not accept the key"),
        ({"key": "half a key"}, "must hold a key"),
        ({"id": str(uuid.UUID(int=3))}, "no such template"),
        ({"type": "email"}, "cannot carry a code"),
        ({"body": "Your code"}, "cannot carry a code"),
        ({"body": "((name)): ((code))"}, "cannot carry a code"),
        ({"status": 500}, "does not answer"),
    ],
)
def test_notify_is_only_asked_for_the_template(tmp_path, fault, says):
    """Each fault that would keep a code from being sent is broken."""
    app, methods, file = Flask(__name__), set(), tmp_path / "notify.key"
    app.before_request(lambda: methods.add(request.method))

    @app.get("/v2/template/<template>")
    def answer(template):
        if notify._refusal(request.headers["Authorization"]):
            return {"errors": []}, 403
        status = fault.get("status", 200) if template == notify.template else 404
        return {"type": "sms", "body": WORDS, **fault}, status

    with NotifySimulator() as notify, served(app) as url:
        file.write_text(fault.get("key", notify.api_key))
        template = fault.get("id", notify.template)
        found = find_check("Notify", notify_url=url, notify_template=template, notify_key_file=file)
    assert (found.verdict, says in found.finding) == (BROKEN if fault else OK, True), found
    assert methods <= {"GET"}
