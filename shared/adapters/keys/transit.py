"""The root key in the transit engine of Vault or OpenBao: it never leaves that server.

A case key is encrypted there under the named key, with its context as associated data; the answer,
``vault:v<version>:<base64>``, is the record. A version of the named key is a root key: rotating
makes a new version, retiring makes the older ones unusable and then deletes them.

Nothing is followed elsewhere, and nothing is kept of the token: it is read anew for each request,
so that it can be replaced while Lockgate runs. ``keep_token`` renews it, also while idle.
"""

import base64
import binascii
import re
import threading
import weakref
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any
from urllib.parse import parse_qs, urlsplit

import requests

from shared.adapters.http_client import open_session, unreachable
from shared.crypto.framing import KEY_SIZE, check_key
from shared.crypto.wrap import make_key_error
from shared.domain.errors import Conflict, Invalid, LockgateError, Unavailable
from shared.observe.log import logger

SECONDS = (3.05, 10.0)
"""How long to wait for a connection, and for an answer."""

TOKEN_REFUSED = "keys-token-refused"  # noqa: S105 - a code
_SOONEST, _RETRY, _LATEST = 0.25, 60.0, 600.0
"""Seconds between renewals: at least, at most after a failure, and at most."""

_PATH = re.compile(r"/(?P<mount>[\w/-]+)/keys/(?P<name>[A-Za-z0-9][\w.-]*)")
_RECORD = re.compile(rb"vault:v(?P<version>[1-9][0-9]{0,8}):[A-Za-z0-9+/]+={0,2}")
_TYPES = frozenset({"aes256-gcm96", "chacha20-poly1305", "xchacha20-poly1305"})
_LOOPBACK = frozenset({"127.0.0.1", "::1", "localhost"})
_BAD_REQUEST, _FORBIDDEN = 400, 403
_SUCCESS = range(200, 300)


@dataclass(frozen=True, slots=True)
class TransitPlace:
    """Where the key is: the server, the engine's mount, the key's name, the namespace if any."""

    server: str
    mount: str
    name: str
    namespace: str = ""

    @classmethod
    def parse(cls, url: str) -> TransitPlace:
        """``vault+https://HOST:8200/transit/keys/NAME``, with ``?namespace=`` where there are any.

        Raises Invalid ``setting-invalid``; plain HTTP is taken for this machine itself only.
        """
        parts = urlsplit(url)
        found = _PATH.fullmatch(parts.path)
        scheme = parts.scheme.removeprefix("vault+")
        safe = scheme == "https" or (scheme == "http" and parts.hostname in _LOOPBACK)
        if found is None or not parts.hostname or not safe:
            raise Invalid(
                "setting-invalid",
                "A transit key is vault+https://HOST/MOUNT/keys/NAME; plain HTTP stays on this"
                " machine.",
            )
        namespace = parse_qs(parts.query).get("namespace", [""])[0]
        return cls(f"{scheme}://{parts.netloc}", found["mount"], found["name"], namespace)


@dataclass(frozen=True, slots=True)
class TokenLife:
    """``seconds`` are left, None for ever. Only a ``periodic`` token is renewed without an end."""

    seconds: int | None
    renewable: bool
    periodic: bool


class TransitKeys:
    """The keys port over one key of a transit engine. ``token`` is asked before each request."""

    def __init__(self, place: TransitPlace, token: Callable[[], str]) -> None:
        self._place, self._token = place, token
        self._sessions = threading.local()

    def __repr__(self) -> str:
        return f"TransitKeys({self._place.name})"

    def check(self) -> None:
        """Raise Invalid ``transit-key`` unless the key authenticates what it encrypts."""
        key = self._key()
        if key.get("type") not in _TYPES or key.get("derived"):
            raise Invalid(
                "transit-key",
                "The transit key must be of type aes256-gcm96 or chacha20-poly1305, not derived.",
            )

    @property
    def root_id(self) -> str:
        """The named key and its latest version."""
        return self._id(int(self._key()["latest_version"]))

    def wrap(self, key: bytes, context: bytes) -> bytes:
        """Encrypt 32 bytes with ``context`` as associated data, under the latest version."""
        check_key(key)
        sent = {"plaintext": _to_base64(key), "associated_data": _to_base64(context)}
        answer = self._call("POST", f"encrypt/{self._place.name}", sent)
        record = str(answer.get("ciphertext", "")).encode()
        self.wrapped_by(record)
        return record

    def unwrap(self, wrapped: bytes, context: bytes) -> bytes:
        """Decrypt; Corrupt ``key-corrupt`` for what is not authentic or of a retired version."""
        self.wrapped_by(wrapped)
        sent = {"ciphertext": wrapped.decode(), "associated_data": _to_base64(context)}
        try:
            answer = self._call("POST", f"decrypt/{self._place.name}", sent)
            key = base64.b64decode(str(answer.get("plaintext", "")), validate=True)
        except (Invalid, binascii.Error) as error:
            raise make_key_error() from error
        if len(key) != KEY_SIZE:
            raise make_key_error()
        return key

    def wrapped_by(self, wrapped: bytes) -> str:
        """The named key and the version that stands in the record."""
        found = _RECORD.fullmatch(wrapped)
        if found is None:
            raise make_key_error()
        return self._id(int(found["version"]))

    def rotate(self, source: str) -> str:
        """A new version, if ``source`` is still the latest; the latest one's id."""
        if self.root_id == source:
            self._call("POST", f"keys/{self._place.name}/rotate", {})
        return self.root_id

    def retire(self, source: str) -> None:
        """Make every version but the latest unusable, then delete them."""
        latest = int(self._key()["latest_version"])
        if self._id(latest) == source:
            raise Conflict("root-key-current", "The current root key cannot be retired.")
        least = {"min_decryption_version": latest, "min_encryption_version": latest}
        self._call("POST", f"keys/{self._place.name}/config", least)
        self._call("POST", f"keys/{self._place.name}/trim", {"min_available_version": latest})

    def token_life(self) -> TokenLife:
        """What the server says of the token."""
        token = self._request("GET", "auth/token/lookup-self", None, "data")
        return TokenLife(
            seconds=int(token.get("ttl", 0)) if token.get("expire_time") else None,
            renewable=bool(token.get("renewable")),
            periodic=bool(token.get("period")) and not token.get("explicit_max_ttl"),
        )

    def renew_token(self) -> float:
        """Renew the token; the seconds after which to do so again, a third of its new lease."""
        try:
            lease = self._request("POST", "auth/token/renew-self", {}, "auth")
        except Invalid as error:
            if error.code != "transit-refused":
                raise
            return _LATEST  # it is not renewable; the next one in its place may be
        return min(max(float(lease.get("lease_duration", 0)) / 3, _SOONEST), _LATEST)

    def keep_token(self) -> None:
        """Renew the token now, and from a thread for as long as these keys are in use."""
        try:
            wait = self.renew_token()
        except Unavailable:  # the thread tries again and logs it; no log is set up yet
            wait = _RETRY
        dropped = threading.Event()
        weakref.finalize(self, dropped.set)
        given = (TransitKeys(self._place, self._token), wait, dropped)
        threading.Thread(target=_renew, args=given, name="keys-token", daemon=True).start()

    def _id(self, version: int) -> str:
        return f"transit-{self._place.name}-v{version}"

    def _key(self) -> Mapping[str, Any]:
        return self._call("GET", f"keys/{self._place.name}")

    def _call(
        self, method: str, path: str, sent: Mapping[str, Any] | None = None
    ) -> dict[str, Any]:
        return self._request(method, f"{self._place.mount}/{path}", sent, "data")

    def _request(
        self, method: str, path: str, sent: Mapping[str, Any] | None, part: str
    ) -> dict[str, Any]:
        """A part of the server's answer; Invalid for a request it finds wrong, else Unavailable."""
        headers = {"X-Vault-Token": self._token(), "X-Vault-Request": "true"}
        if self._place.namespace:
            headers["X-Vault-Namespace"] = self._place.namespace
        try:
            answer = self._session().request(
                method,
                f"{self._place.server}/v1/{path}",
                json=sent,
                headers=headers,
                timeout=SECONDS,
                allow_redirects=False,
            )
            if answer.status_code == _BAD_REQUEST:
                raise Invalid("transit-refused", "The key server finds the request wrong.")
            if answer.status_code not in _SUCCESS:
                raise _unavailable(answer.status_code)
            read = answer.json() if answer.content else {}
        except (OSError, ValueError) as error:
            away = unreachable(error, "keys-unavailable", "The key server")
            away.facts["status"] = 0
            raise away from error
        data = read.get(part) if isinstance(read, dict) else None
        return data if isinstance(data, dict) else {}

    def _session(self) -> requests.Session:
        if not hasattr(self._sessions, "one"):
            self._sessions.one = open_session()
        session: requests.Session = self._sessions.one
        return session


def _renew(keys: TransitKeys, wait: float, stop: threading.Event) -> None:
    """Renew the token until told to stop; after a failure soon, then less and less often."""
    pause = _SOONEST
    while not stop.wait(wait):
        try:
            wait, pause = keys.renew_token(), _SOONEST
        except LockgateError as error:
            logger().warning("keys-token-not-renewed", code=error.code)
            wait, pause = pause, min(2 * pause, _RETRY)


def _to_base64(data: bytes) -> str:
    return base64.b64encode(data).decode()


def _unavailable(status: int) -> Unavailable:
    if status == _FORBIDDEN:
        return Unavailable(
            TOKEN_REFUSED,
            "The key server refuses the token: it has expired, was revoked or lacks a right. Put a"
            " new one in the file that LOCKGATE_KEYS_SECRET_FILE names.",
            status=status,
        )
    return Unavailable("keys-unavailable", "The key server does not answer.", status=status)
