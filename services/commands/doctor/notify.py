"""GOV.UK Notify: whether it accepts the key and has a usable template. No text is sent."""

import re
from http import HTTPStatus
from typing import Any
from urllib.parse import urlsplit

from notifications_python_client.errors import APIError
from notifications_python_client.notifications import NotificationsAPIClient

from services.commands.doctor.check import BROKEN, OK, Check
from shared.adapters.http_client import open_session
from shared.adapters.texts_notify import TIMEOUT, open_texter
from shared.domain.loopback import is_loopback
from shared.settings import Settings

NAME = "Notify"
MEND = "set LOCKGATE_NOTIFY_URL, _TEMPLATE and _KEY_FILE: docs/settings.md"
_TEMPLATE = "set LOCKGATE_NOTIFY_TEMPLATE to a text message whose one placeholder is ((code))"


def check_template(settings: Settings) -> Check:
    """Fetch the template with the key. Raises Invalid for settings that would stop the start."""
    texter = open_texter(settings)
    if texter is None:
        return Check(NAME, OK, "not used; a manager reads codes out by telephone")
    client: Any = NotificationsAPIClient(  # type: ignore[no-untyped-call]
        texter.api_key, base_url=texter.url, timeout=TIMEOUT
    )
    with open_session(direct=is_loopback(urlsplit(texter.url).hostname or "")) as session:
        session.max_redirects = 0
        client.request_session = session
        try:
            template = client.get_template(texter.template)
        except APIError as error:
            return _explain_status(error.status_code)
    placeholders = re.findall(r"\(\(([^()]+)\)\)", template.get("body", ""))
    if template.get("type") != "sms" or {one.strip().lower() for one in placeholders} != {"code"}:
        return Check(NAME, BROKEN, "the template cannot carry a code by text", _TEMPLATE)
    return Check(NAME, OK, "accepts the key and has the template; no text was sent")


def _explain_status(status: int) -> Check:
    if status in {HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN}:
        do = "put a live key in LOCKGATE_NOTIFY_KEY_FILE, and check this machine's clock"
        return Check(NAME, BROKEN, "does not accept the key", do)
    if status in {HTTPStatus.BAD_REQUEST, HTTPStatus.NOT_FOUND}:
        return Check(NAME, BROKEN, "the key's service has no such template", _TEMPLATE)
    return Check(NAME, BROKEN, "does not answer", "check LOCKGATE_NOTIFY_URL and the way to it")
