"""Reaching buckets with the temporary credentials of a role, which a stand-in on loopback gives."""

import json
import socket
import traceback
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
from werkzeug import Request, Response

from shared.adapters.blobs.s3 import S3Blobs
from shared.adapters.blobs.s3_role import RoleCredentials
from shared.domain.errors import Invalid, Unavailable
from shared.runtime import compose
from shared.settings import load_settings
from tests.simulators.s3 import s3_store, serving

IDENTITY = "the-token-of-the-pod"
_VARIABLES = (
    "AWS_WEB_IDENTITY_TOKEN_FILE", "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI",
    "AWS_CONTAINER_CREDENTIALS_FULL_URI", "AWS_CONTAINER_AUTHORIZATION_TOKEN",
    "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE",
)  # fmt: skip


class Issuer:
    """Answers as the instance metadata service, a container's agent and STS do."""

    def __init__(self):
        self.url, self.issued, self.life, self.instead = "", 0, timedelta(hours=1), None

    def __call__(self, environ, start):
        """As a WSGI application."""
        return (self.instead or self._answer(Request(environ)))(environ, start)

    def _answer(self, request):
        if request.path == "/latest/api/token":
            return Response("session")
        if request.path.endswith("/security-credentials/"):
            return Response("lockgate")
        self.issued += 1
        token = f"token-{self.issued}"
        end = (datetime.now(UTC) + self.life).strftime("%Y-%m-%dT%H:%M:%SZ")
        given = {"AccessKeyId": "temporary", "SecretAccessKey": "secret", "Expiration": end}
        if request.args.get("WebIdentityToken") != IDENTITY:
            return Response(json.dumps(given | {"Token": token}))
        inner = "".join(f"<{k}>{v}</{k}>" for k, v in (given | {"SessionToken": token}).items())
        result = "AssumeRoleWithWebIdentityResult"
        return Response(f"<R><{result}><Credentials>{inner}</Credentials></{result}></R>")


@pytest.fixture(autouse=True)
def _only_loopback(monkeypatch):
    """Should the endpoint that a test names be passed over, nothing leaves this machine."""
    resolve = socket.getaddrinfo

    def loopback(host, *more, **named):
        if host != "127.0.0.1":
            pytest.fail(f"{host} is not the stand-in")
        return resolve(host, *more, **named)

    monkeypatch.setattr(socket, "getaddrinfo", loopback)
    for name in _VARIABLES:
        monkeypatch.delenv(name, raising=False)


@pytest.fixture
def issuer():
    """Who gives out credentials."""
    made = Issuer()
    with serving(made) as address:
        made.url = f"http://{address}"
        yield made


@pytest.fixture
def store():
    """A store that remembers who came."""
    with s3_store() as running:
        running.heard.clear()
        yield running


@pytest.fixture
def settings(store, issuer, tmp_path, monkeypatch):
    """A container that was given a role, and a Lockgate that is told to use it."""
    monkeypatch.setenv("AWS_CONTAINER_CREDENTIALS_FULL_URI", f"{issuer.url}/credentials")
    url = f"s3+http://{store.place.endpoint}/{store.place.bucket}"
    return replace(load_settings(), data_dir=tmp_path, blobs_url=url, blobs_use_role=True)


@pytest.fixture
def pod(tmp_path, monkeypatch):
    """A pod whose service account has a role."""
    (tmp_path / "identity").write_text(IDENTITY)
    monkeypatch.setenv("AWS_WEB_IDENTITY_TOKEN_FILE", str(tmp_path / "identity"))
    monkeypatch.setenv("AWS_ROLE_ARN", "arn:aws:iam::123456789012:role/lockgate")


def by_role(store, issuer):
    """The adapter, with credentials from the stand-in."""
    role = RoleCredentials("eu-west-2", endpoint=issuer.url)
    return S3Blobs(replace(store.place, access_key="", secret_key="", credentials=role))


def callers(store):
    """Access key and session token of the requests that the store heard."""
    return {
        (
            one.headers.get("Authorization", "").partition("Credential=")[2].partition("/")[0],
            one.headers.get("X-Amz-Security-Token"),
        )
        for one in store.heard
    }


def test_objects_are_reached_with_the_role(store, issuer, settings):
    """Credentials are fetched once while they last."""
    blobs = compose.open_blobs(settings)
    blobs.put("a", [b"x"])

    assert blobs.read("a") == b"x"
    assert (callers(store), issuer.issued) == ({("temporary", "token-1")}, 1)


def test_credentials_that_end_are_fetched_anew(store, issuer, settings):
    """Without a restart."""
    blobs, issuer.life = compose.open_blobs(settings), timedelta()

    blobs.delete("a")
    blobs.delete("a")

    assert callers(store) == {("temporary", "token-1"), ("temporary", "token-2")}


@pytest.mark.parametrize(
    ("key", "caller"), [("", ("temporary", "token-1")), ("own", ("own", None))], ids=["role", "key"]
)
def test_the_keyring_has_the_role_unless_it_has_a_key(store, settings, tmp_path, key, caller):
    """So a mirror can be with another provider."""
    (tmp_path / "secret").write_text("secret")
    settings = replace(
        settings,
        blobs_url="",
        keyring_url=settings.blobs_url,
        keyring_access_key=key,
        keyring_secret_key_file=tmp_path / "secret" if key else None,
    )

    compose.open_keyring(settings).keep("case-1", "key-1", b"wrapped")

    assert callers(store) == {caller}


def test_no_role_is_used_unless_it_is_asked_for(issuer, settings):
    """Also where the machine has one."""
    compose.open_blobs(replace(settings, blobs_use_role=False)).delete("a")

    assert issuer.issued == 0


def test_a_role_and_a_key_together_are_refused(settings):
    """Neither silently wins."""
    with pytest.raises(Invalid, match="setting-invalid"):
        compose.open_blobs(replace(settings, blobs_access_key="key"))


def test_the_role_of_a_machine(store, issuer):
    """From the instance metadata service."""
    by_role(store, issuer).delete("a")

    assert callers(store) == {("temporary", "token-1")}


@pytest.mark.usefixtures("pod")
def test_the_role_of_a_service_account(store, issuer):
    """From STS, for the pod's token."""
    by_role(store, issuer).delete("a")

    assert callers(store) == {("temporary", "token-1")}


@pytest.mark.parametrize(
    "answer",
    [Response(status=404), Response("<html>"), Response("{}"), Response("[]")],
    ids=["none", "page", "empty", "list"],
)
def test_without_credentials_the_store_is_not_asked(store, issuer, settings, answer):
    """The reason is the role, and it may pass."""
    issuer.instead = answer

    with pytest.raises(Unavailable, match="blob-role"):
        compose.open_blobs(settings).put("a", [b"x"])

    assert store.heard == []


@pytest.mark.usefixtures("pod")
def test_a_refusal_does_not_show_the_token(store, issuer):
    """It stands in the address that was asked, and so in the client's own error."""
    issuer.instead = Response(status=403)

    with pytest.raises(Unavailable, match="blob-role") as refused:
        by_role(store, issuer).delete("a")

    assert IDENTITY not in "".join(traceback.format_exception(refused.value))
