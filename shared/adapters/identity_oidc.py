"""The identity provider port over Authlib's OpenID Connect client.

Metadata and keys are fetched for each sign-in: there are few, a changed key counts at once, and a
provider that is away keeps nothing from starting.
"""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any
from urllib.parse import urlsplit

import requests
from authlib.common.errors import AuthlibBaseError
from authlib.integrations.base_client import (
    BaseApp,
    FrameworkIntegration,
    OAuth2Mixin,
    OAuthError,
    OpenIDMixin,
)
from authlib.integrations.requests_client import OAuth2Session

from shared.adapters.http_client import open_session, unreachable
from shared.domain.access.oauth_errors import translate_oauth_error
from shared.domain.errors import Invalid, Refused, Unavailable
from shared.domain.loopback import is_loopback
from shared.ports.identity_provider import Authenticated, Authorization

TIMEOUT = 10
LEEWAY = 60
"""Seconds by which the provider's clock may differ."""
_WHO = "The identity provider"
_ENDPOINTS = ("authorization_endpoint", "token_endpoint", "jwks_uri")
_VERIFIED = ("email_verified", "xms_edov")
"""The standard claim, and the one that Microsoft Entra ID sends in its place."""


class _Session(OAuth2Session):
    """Trusts the certificates that every other client of Lockgate trusts."""

    def __init__(self, **given: Any) -> None:
        super().__init__(**given)
        self.mount("https://", open_session().get_adapter("https://"))


class _Client(OAuth2Mixin[requests.Response], OpenIDMixin, BaseApp[requests.Response]):
    client_cls = _Session


@dataclass(frozen=True, slots=True)
class OidcProvider:
    """One confidential client of one issuer. Raises Invalid ``setting-invalid`` when made."""

    issuer: str
    client_id: str
    client_secret: str = field(repr=False)
    redirect_uri: str

    def __post_init__(self) -> None:
        if not _is_protected(self.issuer):
            raise Invalid("setting-invalid", "LOCKGATE_OIDC_ISSUER must begin with https://.")
        if not (self.client_id and self.client_secret):
            raise Invalid(
                "setting-invalid",
                "LOCKGATE_OIDC_ISSUER needs LOCKGATE_OIDC_CLIENT_ID and "
                "LOCKGATE_OIDC_CLIENT_SECRET_FILE.",
            )

    def begin(self, *, again: bool = False) -> Authorization:
        """See the port."""
        # max_age makes auth_time obligatory; some providers refuse 0
        fresh = {"prompt": "login", "max_age": "30"} if again else {}
        made = self._client().create_authorization_url(self.redirect_uri, **fresh)
        return Authorization(made["url"], made["state"], made["nonce"], made["code_verifier"])

    def finish(self, untrusted_code: str, *, nonce: str, verifier: str) -> Authenticated:
        """See the port."""
        client = self._client()
        with _asking(Refused("provider-code", f"{_WHO} did not accept this sign-in.")):
            try:
                token = client.fetch_access_token(
                    self.redirect_uri, code=untrusted_code, code_verifier=verifier
                )
            except OAuthError as error:
                raise translate_oauth_error(error.error) from error
        wrong = Refused("id-token", f"{_WHO} gave an answer that cannot be trusted.")
        with _asking(wrong):
            claims = client.parse_id_token(
                token,
                nonce,
                {
                    "iss": {"essential": True, "value": self.issuer},
                    "aud": {"essential": True, "value": self.client_id},
                },
                leeway=LEEWAY,
            )
            if not claims or not claims["sub"]:
                raise wrong
            email = _verified(claims)
            if not email and client.server_metadata.get("userinfo_endpoint"):
                # With the claims beside the token, Authlib compares the two subjects.
                email = _verified(client.userinfo(token={**token, "userinfo": claims}))
            moment = claims.get("auth_time")
            at = datetime.fromtimestamp(moment, UTC) if moment else None
        return Authenticated(self.issuer, str(claims["sub"]), email, at)

    def _client(self) -> _Client:
        client = _Client(
            FrameworkIntegration("oidc"),
            client_id=self.client_id,
            client_secret=self.client_secret,
            server_metadata_url=f"{self.issuer.rstrip('/')}/.well-known/openid-configuration",
            client_kwargs={
                "scope": "openid email",
                "code_challenge_method": "S256",
                "default_timeout": TIMEOUT,
            },
        )
        unusable = Unavailable(
            "identity-provider", f"{_WHO} describes another issuer, or addresses without https."
        )
        with _asking(unusable):
            known = client.load_server_metadata()
        used = [known.get(name, "") for name in _ENDPOINTS]
        used.append(known.get("userinfo_endpoint") or self.issuer)
        if known["issuer"] != self.issuer or not all(_is_protected(str(one)) for one in used):
            raise unusable
        return client


@contextmanager
def _asking(otherwise: Exception) -> Iterator[None]:
    """No answer is Unavailable; an answer that Authlib refuses or cannot read is ``otherwise``."""
    try:
        yield
    except requests.JSONDecodeError as error:
        raise otherwise from error
    except requests.RequestException as error:
        raise unreachable(error, "identity-provider", _WHO) from error
    except (AuthlibBaseError, ValueError, KeyError, TypeError, OverflowError) as error:
        raise otherwise from error


def _verified(claims: Mapping[str, Any]) -> str:
    """The address, if one claim confirms it and none says otherwise. Entra ID may send text."""
    email = claims.get("email")
    said = {str(claims[name]).lower() for name in _VERIFIED if claims.get(name) is not None}
    return email if isinstance(email, str) and said and said <= {"true", "1"} else ""


def _is_protected(url: str) -> bool:
    parts = urlsplit(url)
    return parts.scheme == "https" or (parts.scheme == "http" and is_loopback(parts.hostname or ""))
