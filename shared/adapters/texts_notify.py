"""Codes by text message through GOV.UK Notify's client library."""

import re
from dataclasses import dataclass, field
from http import HTTPStatus
from typing import Any
from urllib.parse import urlsplit

from notifications_python_client.errors import APIError
from notifications_python_client.notifications import NotificationsAPIClient

from shared.adapters.http_client import open_session
from shared.domain.errors import Invalid, LockgateError, Refused, Unavailable
from shared.settings import Settings, read_secret

TIMEOUT = 10
_UUID = r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"
_KEY = re.compile(rf"(?:.*-)?{_UUID}-{_UUID}")
_LOOPBACK = frozenset({"127.0.0.1", "::1", "localhost"})


@dataclass(frozen=True, slots=True)
class NotifyTexter:
    """CodeTexter over a Notify template whose one placeholder is ``((code))``."""

    url: str
    template: str
    api_key: str = field(repr=False)

    def send_code(self, number: str, code: str, *, reference: str) -> None:
        """See the port. Notify's own words are dropped: they may quote the number."""
        client: Any = NotificationsAPIClient(  # type: ignore[no-untyped-call]
            self.api_key, base_url=self.url, timeout=TIMEOUT
        )
        with open_session(direct=urlsplit(self.url).hostname in _LOOPBACK) as session:
            session.max_redirects = 0  # a code goes to the address that was set, or nowhere
            client.request_session = session
            try:
                client.send_sms_notification(number, self.template, {"code": code}, reference)
            except APIError as error:
                raise _failure(error.status_code) from None


def _failure(status: int) -> LockgateError:
    if status == HTTPStatus.BAD_REQUEST:
        return Invalid("text-refused", "Notify refuses this number or template.", status=status)
    if status in {HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN}:
        message = "Notify does not accept the key, or this machine's clock is wrong."
        return Refused("text-sign-in", message, status=status)
    if status == HTTPStatus.TOO_MANY_REQUESTS:
        return Unavailable("text-limit", "Notify takes no more texts for now.", status=status)
    return Unavailable("text-unavailable", "Notify does not answer.", status=status)


def open_texter(settings: Settings) -> NotifyTexter | None:
    """Notify as it is set up; None where it is not, and codes are only read out.

    Raises Invalid ``setting-invalid`` unless address, template and key are all given and usable.
    """
    url, template = settings.notify_url, settings.notify_template
    if not (url or template or settings.notify_key_file):
        return None
    parts = urlsplit(url)
    if parts.scheme != "https" and not (parts.scheme == "http" and parts.hostname in _LOOPBACK):
        raise Invalid("setting-invalid", "LOCKGATE_NOTIFY_URL must be Notify's https address.")
    if not re.fullmatch(_UUID, template):
        raise Invalid("setting-invalid", "LOCKGATE_NOTIFY_TEMPLATE must be a template's id.")
    key = read_secret(settings.notify_key_file).strip()
    if not _KEY.fullmatch(key):
        raise Invalid("setting-invalid", "LOCKGATE_NOTIFY_KEY_FILE must hold a key of Notify.")
    return NotifyTexter(url, template, key)
