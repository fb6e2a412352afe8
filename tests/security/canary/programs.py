"""A reviewer's token, and the program that holds nothing else."""

import lxml.html
from werkzeug.test import Client, TestResponse

from tests.security.canary.site import Browser, Site, describe_answer

TOKENS_PAGE = "/account/tokens"
RELEASES = "/library/api/v1/releases"
OPEN_TO_A_TOKEN = {
    RELEASES,
    f"{RELEASES}/<release>/files/<item>",
    f"{RELEASES}/<release>/bundle",
    f"{RELEASES}/<release>/bundle.pdf",
}


def make_token(reviewer: Browser, case: str, days: int = 28) -> str:
    """Make a token on the page, with the code of the next 30 seconds, and return its secret."""
    form = {"case": case, "days": days, "code": reviewer.make_code(1)}
    answer = reviewer.send("POST", TOKENS_PAGE, form=form)
    assert answer.status_code == 200, describe_answer(answer)
    return lxml.html.fromstring(answer.text).get_element_by_id("new-token").text


class Program:
    """Sends a bearer token, and no cookie."""

    def __init__(self, site: Site, token: str) -> None:
        self._client = Client(site.wsgi, use_cookies=False)
        self._headers = {"Authorization": f"Bearer {token}"}

    def open(self, method: str, address: str) -> TestResponse:
        """Send one request without a body."""
        return self._client.open(address, method=method, headers=self._headers, buffered=True)

    def get(self, address: str) -> TestResponse:
        """Read an address."""
        return self.open("GET", address)
