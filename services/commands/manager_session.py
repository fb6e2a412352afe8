"""A manager's session at the command line. She types her codes, and is told why one is refused."""

import re
from html import unescape
from http import HTTPStatus
from typing import Any
from urllib.parse import urlsplit

import click
import requests

from services.commands.demo.stories.client import NotNow, Player, StoryError
from shared.domain.loopback import is_loopback
from shared.web.access.paths import REFRESH

_USUAL_PORTS = {"https": 443, "http": 80}
_CODE_TRIES = 3
_FORM_ERRORS = re.compile(r"govuk-error-summary__list[^>]*>(.*?)</ul>", re.DOTALL)
_ERROR_PAGE = re.compile(r'</h1>\s*<p class="govuk-body">(.*?)</p>', re.DOTALL)


def parse_origin(untrusted_address: str) -> str:
    """Return the site of any of its pages' addresses, as a browser writes it in ``Origin``.

    The site compares that header exactly. Raises UsageError, also for an address to which the
    password would travel unencrypted.
    """
    try:
        address = urlsplit(untrusted_address.strip())
        host, port = address.hostname or "", address.port
    except ValueError as error:
        raise click.UsageError("The address has a wrong host or port.") from error
    is_safe = address.scheme == "https" or (address.scheme == "http" and is_loopback(host))
    if not (host and is_safe):
        raise click.UsageError("The address must begin with https://.")
    origin = f"{address.scheme}://[{host}]" if ":" in host else f"{address.scheme}://{host}"
    return origin if port in (None, _USUAL_PORTS[address.scheme]) else f"{origin}:{port}"


class ManagerSession(Player):
    """Signs in once, and then renews that session. Raises StoryError if she is refused."""

    def code(self) -> str:
        """Ask her for the code that her app shows now."""
        return str(click.prompt("Six-digit code"))

    def attempt(self, method: str, path: str, **given: Any) -> requests.Response:
        """Call the API as any player does, but end with advice if her role does not allow it."""
        answer = super().attempt(method, path, **given)
        if answer.status_code == HTTPStatus.FORBIDDEN and '"not-allowed"' in answer.text:
            raise StoryError("Your role does not allow this. Sign in as a manager of this case.")
        return answer

    def look_up_case(self, reference: str) -> requests.Response:
        """Ask the pages for a case; they redirect to it if there is one."""
        query = {"reference": reference}
        return self._send(self.browser(), "GET", "/cases/find", params=query, allow_redirects=False)

    def _sign_in(self) -> None:
        if self._cookie in self._web.cookies:
            self._page("GET", REFRESH)
            return
        try:
            answer = self._send_codes(self._send_password())
        except NotNow as error:  # she is at the terminal, and should not wait without a word
            raise StoryError(str(error)) from error
        if self._cookie not in self._web.cookies:
            raise _explain_refusal(answer)

    def _send_password(self) -> requests.Response:
        sent = {"email": self.email, "password": self.password}
        answer = self._request_page("POST", "/sign-in", self._open_sign_in(), sent)
        if not answer.ok:
            raise _explain_refusal(answer)
        if urlsplit(answer.url).path == "/sign-in/enrol":
            raise StoryError("Not signed in. First set up your authenticator app, in a browser.")
        return answer

    def _send_codes(self, answer: requests.Response) -> requests.Response:
        """Each code works once, so the one that a browser has just used is refused."""
        for tries_left in reversed(range(_CODE_TRIES)):
            answer = self._request_page("POST", "/sign-in/code", answer.text, {"code": self.code()})
            is_wrong = answer.status_code in (HTTPStatus.FORBIDDEN, HTTPStatus.UNPROCESSABLE_ENTITY)
            if not (tries_left and is_wrong and _FORM_ERRORS.search(answer.text)):
                break
            click.echo(f"{_read_reason(answer)} Wait for your app's next code.", err=True)
        return answer


def _explain_refusal(answer: requests.Response) -> StoryError:
    if answer.ok:
        return StoryError("Not signed in. Check the address, the password and the code.")
    if reason := _read_reason(answer):
        # A form's error is about what she typed. Any other is most often another name of the site.
        advice = "" if _FORM_ERRORS.search(answer.text) else " Check the address in --url."
        return StoryError(f"Not signed in. The site says: {reason}{advice}")
    return StoryError(f"Not signed in. The address answers HTTP {answer.status_code}.")


def _read_reason(answer: requests.Response) -> str:
    """Return the words of a form's errors or of an error page, if it is one of Lockgate's."""
    found = _FORM_ERRORS.search(answer.text) or _ERROR_PAGE.search(answer.text)
    words = " ".join(unescape(re.sub(r"<[^>]*>", " ", found[1])).split()) if found else ""
    # A terminal would obey control characters.
    words = "".join(filter(str.isprintable, words))
    return f"{words.removesuffix('.')}." if words else ""
