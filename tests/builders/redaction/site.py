"""The whole redaction service with real readers, asked by people through its own application."""

import re
from collections import defaultdict
from dataclasses import dataclass, field

import lxml.html
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from flask.testing import FlaskClient

from services.redaction.bootstrap import RECORDS, build
from services.redaction.domain.papers.publications import UNNAMED, Publisher
from services.redaction.web.other_services import NOT_CONNECTED, OtherServices
from shared.adapters.sandbox.process import ProcessSandbox
from shared.domain.access.access_tokens import AccessClaims, TokenKind, mint
from shared.domain.access.policy import Role
from shared.ports.page_facts import Returns
from shared.ports.releases import Released
from shared.web.settings import WebSettings
from tests.build_once import SANDBOX
from tests.builders.redaction.room import APPROVER, OFFICER, SIGN_PDF, FakeProof, Room
from tests.platform_kit import FakeClock, fake_sign, fake_verify

MANAGER = "per-manager"
ROLES = {
    OFFICER: Role.REDACTION_OFFICER,
    APPROVER: Role.REDACTION_APPROVER,
    MANAGER: Role.MANAGER,
}
HERE = "http://localhost"
_TOKEN = re.compile(r'name="csrf_token" value="([^"]+)"')


@dataclass
class Site(Room):
    """A room whose documents are read by the real readers and which people can visit."""

    really_prove: bool = False
    publisher: Publisher = UNNAMED
    sandbox: ProcessSandbox = SANDBOX
    released: dict[str, Released] = field(default_factory=dict)
    others: OtherServices = NOT_CONNECTED
    """Looked up for each question, so that a test can replace it."""

    def __post_init__(self) -> None:
        super().__post_init__()
        more = {} if self.really_prove else {"prove": self.prove}
        self.service = build(
            units=self.units,
            vault=self.vault,
            sandbox=self.sandbox,
            clock=self.clock,
            signing_key=Ed25519PrivateKey.generate(),
            sign_pdf=SIGN_PDF,
            web=WebSettings(secret_key=b"k" * 32, mount="/redaction", rate_limit=""),
            verify=fake_verify,
            releases=lambda _case, person, _audience: self.released.get(person),
            publisher=self.publisher,
            others=OtherServices(
                find_returns=lambda case: self.others.find_returns(case),  # noqa: PLW0108
                list_access=lambda case: self.others.list_access(case),  # noqa: PLW0108
            ),
            **more,
        )
        self.consumers = dict(self.service.consumers)
        self.app = self.service.web
        self.app.config["TESTING"] = True

    def connect_intake(self, *doubted_labels: str) -> None:
        """Have intake answer, and say that these children may belong to another case."""
        returns = Returns(False, 0, 0, 0, (), (), doubted_labels=doubted_labels)  # noqa: FBT003
        self.others = OtherServices(find_returns=lambda _case: returns)

    def people(self) -> None:
        """An officer, an approver and a manager work on the case."""
        for person, role in ROLES.items():
            self.hear("person.access-changed", person=person, revision=1, active=True)
            self.hear(
                "membership.granted", membership=f"mem-{person}", person=person,
                role=role.value, agency="", audience="",
            )  # fmt: skip

    def receive_public_request(self) -> None:
        """A freedom of information request comes, so the public can be given records."""
        self.hear("deadline.changed", clock="foi-1.C14", code="C14", due_on="2030-01-01")

    def token(self, person: str, *roles: Role) -> str:
        """An access token as the front desk makes it."""
        now = int(self.clock.now().timestamp())
        claims = AccessClaims(
            TokenKind.SESSION, "intake", person, "lockgate", now, now + 300, session="ses-1",
            revision=1, roles=tuple(role.value for role in roles),
        )  # fmt: skip
        return mint(claims, fake_sign("intake"))

    def browser(self, person: str, *roles: Role) -> Browser:
        """Somebody signed in, with ``roles`` that hold on every case."""
        client = self.app.test_client()
        client.set_cookie("lockgate-access", self.token(person, *roles))
        return Browser(client)


@dataclass
class Browser:
    """One person's requests."""

    client: FlaskClient

    def get(self, path: str, status: int = 200) -> str:
        """A page's text."""
        answer = self.client.get(path)
        assert answer.status_code == status, (path, answer.status_code, answer.text[:2000])
        return answer.text

    def post(self, page: str, path: str, status: int = 303, **form: object) -> str:
        """Send a form that stands on ``page``; answers the text, or the text it leads to.

        If an approval leads to the copies themselves, she confirms them.
        """
        found = _TOKEN.search(self.get(page))
        assert found, page
        answer = self.client.post(
            path, data={"csrf_token": found.group(1), **form}, headers={"Origin": HERE}
        )
        assert answer.status_code == status, (path, answer.status_code, answer.text[:2000])
        if status != 303:
            return answer.text
        following = answer.location.removeprefix("/redaction")
        text = self.get(following)
        for shown in lxml.html.fromstring(text).xpath("//form[@id='copies' or @id='paper']"):
            if "ticks" in following or shown.get("id") == "copies":
                return self._confirm(following, shown)
        return text

    def _confirm(self, page: str, form: lxml.html.FormElement) -> str:
        for box in form.xpath(".//input[@name='secrets-read' or @name='rare-facts']"):
            box.checked = True
        sent = defaultdict(list, do=["approve"])
        for name, value in form.form_values():
            sent[name].append(value)
        del sent["csrf_token"]
        return self.post(page, form.action.removeprefix("/redaction"), **sent)


def make_site(make_database, clock: FakeClock, *, really_prove: bool = False) -> Site:
    """The service with its people."""
    made = Site(make_database("redaction", RECORDS), clock, really_prove=really_prove)
    made.people()
    return made


__all__ = ["APPROVER", "MANAGER", "OFFICER", "Browser", "FakeProof", "Site", "make_site"]


def reading_site(make_database, clock) -> Site:
    """The service with its people and one case; documents are read by a fake."""
    made = make_site(make_database, clock)
    room = Room(made.units, clock, vault=made.vault, read=made.read, prove=made.prove)
    for heard in ("document.accepted", "reading.requested", "register.changed"):
        made.consumers[heard] = room.consumers[heard]
    made.open_case()
    return made


def submitted(site: Site, document: str, data: bytes) -> str:
    """A document that is decided and waits for approval; the answer is its path."""
    site.accept(document, data)
    site.decide_all(document)
    site.submit(document)
    return f"/documents/{document}"


def submitted_paper(site: Site, document: str, data: bytes) -> str:
    """The same for a paper of the partnership's, about whose sentences pages ask questions."""
    site.accept_paper(document, data)
    site.decide_all(document)
    site.submit(document)
    return f"/documents/{document}"


def ask(site: Site, person: str, method: str, path: str, status: int, body: object = None):
    """One request with a bearer token."""
    answer = site.app.test_client().open(
        f"/api/v1{path}", method=method, json=body,
        headers={"Authorization": f"Bearer {site.token(person)}"},
    )  # fmt: skip
    assert answer.status_code == status, answer.text
    return answer.json if answer.data else None


def confirm_copies(site: Site, path: str, audience: str) -> None:
    """The second reader's program fetches and confirms a short copy."""
    fetched = ask(site, APPROVER, "GET", f"{path}/copies?audience={audience}", 200)
    sent = {"audiences": [audience], "receipt": fetched["receipt"]}
    assert ask(site, APPROVER, "POST", f"{path}/copies", 200, sent) == {"unconfirmed": 0}
