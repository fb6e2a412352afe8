"""The workbench's API, as its page calls it."""

import secrets
from dataclasses import dataclass, replace
from functools import partial

import pytest

from services.redaction.domain.marks.decisions import CERTAIN
from shared.domain.access.policy import Role
from tests.builders.redaction.site import OFFICER, Site, reading_site

TEXT = "Amelia lives with Becky.\nAunt Carol came to Larch Grove.\nAunt Carol saw Amelia."
COLLEAGUE = "per-colleague"


@dataclass
class Bench:
    """One person at one document."""

    site: Site
    document: str = "doc-1"
    person: str = OFFICER

    def ask(self, method, path, status=200, headers=(), **how):
        """The answer to a request, which must have this status."""
        answer = self.site.app.test_client().open(
            f"/api/v1/documents/{self.document}{path}", method=method,
            headers={"Authorization": f"Bearer {self.site.token(self.person)}", **dict(headers)},
            **how,
        )  # fmt: skip
        assert answer.status_code == status, answer.text
        return answer

    @property
    def view(self):
        """What the workbench shows now."""
        return self.ask("GET", "/workbench").json

    @property
    def item(self):
        """The id of the first version's main file."""
        return f"{self.document}.v1.0"

    def send(self, *changes):
        """Send changes together; their results."""
        keyed = [{"key": secrets.token_hex(16), **one} for one in changes]
        return self.ask("POST", "/changes", json={"changes": keyed}).json["results"]

    def do(self, op, **arguments):
        """Make one change, which must succeed."""
        [result] = self.send({"op": op, **arguments})
        assert result["error"] is None, result
        return result

    def undo(self, result):
        """Undo the change that gave this result."""
        return self.do(**result["undo"][0])

    def marks(self, words):
        """The marks on these words."""
        view = self.view
        values = [value for group in view["groups"] for value in group["values"]]
        ids = {one for value in values if value["text"] == words for one in value["marks"]}
        return [mark for mark in view["marks"] if mark["id"] in ids]

    def states(self, words):
        """The states of the marks on these words."""
        return [mark["state"] for mark in self.marks(words)]

    def decide(self, marks, state, **more):
        """Decide marks as they were shown."""
        return self.do("decide", marks={m["id"]: m["state"] for m in marks}, state=state, **more)

    def select(self, words, **more):
        """Take out the first place of these words in ``TEXT``."""
        start = TEXT.index(words)
        return self.do("select", item=self.item, start=start, end=start + len(words), **more)

    def another(self, document, text):
        """The same person at a new document."""
        self.site.accept(document, text.encode())
        return replace(self, document=document)


@pytest.fixture
def bench(make_database, clock) -> Bench:
    """An officer at a short document, in a case that has a second officer."""
    site = reading_site(make_database, clock)
    read = site.consumers["document.accepted"]
    site.consumers["document.accepted"] = partial(read, certain=CERTAIN)
    site.hear("person.access-changed", person=COLLEAGUE, revision=1, active=True)
    site.hear(
        "membership.granted", membership="mem-2", person=COLLEAGUE,
        role=Role.REDACTION_OFFICER.value, agency="", audience="",
    )  # fmt: skip
    site.accept("doc-1", TEXT.encode())
    return Bench(site)
