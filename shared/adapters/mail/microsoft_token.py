"""Microsoft 365's token for sending mail, by the client credentials grant (RFC 6749, 4.4)."""

import time
from pathlib import Path
from urllib.parse import urlsplit

from shared.adapters.http_client import open_session, unreachable
from shared.domain.errors import Invalid, Unavailable
from shared.domain.loopback import is_loopback
from shared.settings import read_secret

_SCOPE = "https://outlook.office365.com/.default"


class MailToken:
    """Keeps a token in memory for half its life. Raises Invalid ``mail-url`` for bad settings."""

    def __init__(self, url: str, client: str, secret_file: Path | None) -> None:
        place = urlsplit(url)
        if not (
            client
            and secret_file
            and (place.scheme == "https" or is_loopback(place.hostname or ""))
        ):
            said = "LOCKGATE_MAIL_TOKEN_URL needs https://, a client's id and its secret's file."
            raise Invalid("mail-url", said)
        self._url, self._host = url, str(place.hostname)
        self._client, self._secret_file = client, secret_file
        self._kept = "", 0.0

    def fetch(self) -> str:
        """A token that is good now; raises Unavailable ``mail-token``."""
        if time.monotonic() >= self._kept[1]:
            self._kept = self._ask()
        return self._kept[0]

    def _ask(self) -> tuple[str, float]:
        sent = {"grant_type": "client_credentials", "client_id": self._client, "scope": _SCOPE}
        try:
            sent["client_secret"] = read_secret(self._secret_file)
            with open_session() as session:
                answer = session.post(self._url, sent, timeout=20, allow_redirects=False)
        except Invalid as error:
            raise Unavailable(
                "mail-token", "LOCKGATE_MAIL_CLIENT_SECRET_FILE cannot be read."
            ) from error
        except OSError as error:
            raise unreachable(error, "mail-token", self._host) from error
        try:
            given = answer.json()
            return str(given["access_token"]), time.monotonic() + float(given["expires_in"]) / 2
        except (ValueError, KeyError, TypeError) as error:
            said = (
                f"{self._host} gives no token for mail (HTTP {answer.status_code}). Check the "
                "tenant, the client's id, and whether its secret has expired."
            )
            raise Unavailable("mail-token", said) from error
