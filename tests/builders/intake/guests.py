"""A relative who comes in by a link and a code."""

import re

from services.intake.domain.register_people import RegisterNote
from services.intake.people.guest import Guest
from shared.domain.access.policy import Role
from tests.builders.intake.room import MANAGER, START
from tests.builders.intake.site import Site
from tests.simulators.notify import NotifySimulator

MOTHER = {"label": "Mother", "name": "Dawn Doyle", "email": "dawn@example.org"}


class Phone:
    """A guest's browser."""

    def __init__(self, site: Site, link: str, address: str = "192.0.2.1") -> None:
        self.client, self.link = site.app.test_client(), link
        self.client.environ_base["REMOTE_ADDR"] = address

    def get(self, path: str = ""):
        """A page, with whatever it leads on to; the link's own without a path."""
        return self.client.get(path or self.link, follow_redirects=True)

    def send(self, path: str, of: str = "", **typed: str):
        """The form of a page."""
        token = re.search(r'name="csrf_token" value="([^"]+)"', self.get(of or path).text)[1]
        return self.client.post(
            path, data={**typed, "csrf_token": token}, headers={"Sec-Fetch-Site": "same-origin"}
        )

    def enter(self, code: str):
        """Type a code."""
        return self.send(f"{self.link}/code", code=code)

    def api(self, method: str, path: str, **given):
        """Call the API with the access token that the browser holds."""
        bearer = {"Authorization": f"Bearer {self.client.get_cookie('lockgate-access').value}"}
        headers = {**bearer, **given.pop("headers", {})}
        return self.client.open(f"/api/v1{path}", method=method, headers=headers, **given)

    @property
    def is_in(self) -> bool:
        """Whether the session stands."""
        return self.get("/session/alive").status_code == 204


class Scene:
    """A case with a register, and its manager."""

    def __init__(self, site: Site, notify: NotifySimulator) -> None:
        self.site, self.notify = site, notify
        self.case = site.open_case()
        self.manager = site.browser(MANAGER, Role.MANAGER)
        self.people = f"/cases/{self.case}/people"
        with site.unit() as uow:
            uow.add(RegisterNote(self.case, 1, "obj", ("Child A", "Mother"), START))

    def invite(self, path: str = "", **typed: str) -> Phone:
        """A guest with their link; the mother unless a request's page is named."""
        answer = self.manager.send(path or f"{self.people}/family", {**MOTHER, **typed})
        self.page = re.search(r'action="([^"]+)/code"', answer.text)[1]
        return Phone(self.site, find_link(answer.text))

    def press(self, action: str):
        """A button on the page about the last guest."""
        return self.manager.send(f"{self.page}/{action}", {}, of=self.people)

    def read_out(self) -> str:
        """A code from the manager."""
        return re.search(r'id="code">([\d ]+)<', self.press("code").text)[1]

    def let_in(self, path: str = "") -> Phone:
        """A guest who has come in."""
        phone = self.invite(path)
        assert phone.enter(self.read_out()).status_code == 303
        return phone

    def guest(self) -> Guest:
        """The last guest's record."""
        with self.site.units() as uow:
            return uow.get(Guest, self.page.rpartition("/")[2])

    def notices(self) -> list[str]:
        """The emails that were asked for."""
        return [one.body["notice"] for one in self.site.events() if "notice" in one.body]


def find_link(page: str) -> str:
    """The path of the guest's link that a page shows."""
    return re.search(r'id="link">http://localhost([^<]+)<', page)[1]
