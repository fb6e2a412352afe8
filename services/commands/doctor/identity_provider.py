"""The identity provider: its discovery document, and whether it accepts the client secret.

OAuth has no request that only tests a secret, and some providers refuse a made-up code before they
look at the secret. So the secret counts as accepted only if the same request with a wrong secret
is refused for that reason.
"""

import secrets
from http import HTTPStatus

import requests
from requests.auth import HTTPBasicAuth

from services.commands.doctor.check import ATTENTION, BROKEN, OK, Check
from services.intake.people.pages.work_account import RETURN
from shared.adapters.http_client import open_session, unreachable
from shared.settings import Settings, read_secret

NAME = "identity provider"
MEND = "check LOCKGATE_OIDC_ISSUER and the way to it: docs/guides/administrator.md#single-sign-on"
_SECONDS = 10


def check_provider(settings: Settings) -> Check:
    """Whether staff could sign in; nobody is signed in. Raises Invalid and Unavailable."""
    from shared.adapters.identity_oidc import OidcProvider  # noqa: PLC0415 - slow to import

    issuer, client = settings.oidc_issuer, settings.oidc_client_id
    secret, back = read_secret(settings.oidc_client_secret_file), settings.base_url + RETURN
    # Refuses a discovery document that a sign-in would refuse, before the secret is sent anywhere.
    OidcProvider(issuer, client, secret, back).begin()
    try:
        accepted = _try_secret(issuer, client, secret, back)
    except OSError as error:
        raise unreachable(error, "identity-provider", "The identity provider") from error
    if accepted:
        return Check(NAME, OK, "answers, and accepts the client secret")
    if accepted is None:
        found = "answers, but does not show whether it accepts the client secret"
        return Check(NAME, ATTENTION, found, "sign in with a work account to find out")
    do = "put a new secret in LOCKGATE_OIDC_CLIENT_SECRET_FILE, and check LOCKGATE_OIDC_CLIENT_ID"
    return Check(NAME, BROKEN, "refuses the client: its secret is wrong or has expired", do)


def _try_secret(issuer: str, client: str, secret: str, back: str) -> bool | None:
    """Whether the token endpoint accepts the secret; None if its answers do not tell."""
    made_up = secrets.token_hex(32)
    by_code = {"code": made_up[:32], "code_verifier": made_up, "redirect_uri": back}
    grants = (
        (
            {"grant_type": "authorization_code", **by_code},
            {"invalid_client", "unauthorized_client"},
        ),
        # For Entra ID, which demands a scope of this form. A client need not be allowed this grant.
        ({"grant_type": "client_credentials", "scope": f"{client}/.default"}, {"invalid_client"}),
    )
    with open_session() as session:
        discovery = f"{issuer.rstrip('/')}/.well-known/openid-configuration"
        described = session.get(discovery, timeout=_SECONDS)
        described.raise_for_status()
        endpoint = described.json()["token_endpoint"]
        for form, refusals in grants:
            if _fetch_error(session, endpoint, form, (client, secret)) in refusals:
                return False
            if _fetch_error(session, endpoint, form, (client, made_up)) in refusals:
                return True
    return None


def _fetch_error(
    session: requests.Session, endpoint: str, form: dict[str, str], client: tuple[str, str]
) -> str:
    """The OAuth error code of a token request, or nothing; raises OSError for a busy server."""
    auth = HTTPBasicAuth(client[0].encode(), client[1].encode())
    answer = session.post(endpoint, form, auth=auth, timeout=_SECONDS, allow_redirects=False)
    if answer.status_code >= HTTPStatus.TOO_MANY_REQUESTS:
        answer.raise_for_status()
    try:
        return str(answer.json()["error"])
    except ValueError, KeyError, TypeError:
        return "invalid_client" if answer.status_code == HTTPStatus.UNAUTHORIZED else ""
