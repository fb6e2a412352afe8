"""A case's table of people and places, with three documents."""

import secrets
from dataclasses import dataclass, replace
from functools import partial

import pypdfium2
import pytest

from services.redaction.domain.marks.decisions import CERTAIN
from services.redaction.engine.detection.verifier_matches import DETECT
from services.redaction.handlers.reading import readings, rereading
from shared.domain.access.policy import Role
from tests.builders.redaction.room import APPROVER, CASE, OFFICER
from tests.builders.redaction.site import Site, make_site
from tests.builders.redaction.workbench import Bench

COLLEAGUE = "per-colleague"
PAGE = f"/cases/{CASE}/people"
FIRST = (
    "Amelia was seen on 3 March 2025 by Edith Crabtree, a neighbour. Edith Crabtree rang "
    "07700 900123. The family lives in Dewsbury."
)
SECOND = "Mrs Crabtree called again from 07700 900456. She has moved to Dewsbury."
THIRD = "A letter came from Mrs E Crabtree in Dewsbury. Her number is 07700 900789."


@dataclass
class CaseTable:
    """One person at the table, through the API."""

    site: Site
    person: str = OFFICER

    def ask(self, method, path="", status=200, **how):
        """The JSON of an answer, which must have this status."""
        answer = self.site.app.test_client().open(
            f"/api/v1/cases/{CASE}/table{path}", method=method,
            headers={"Authorization": f"Bearer {self.site.token(self.person)}"}, **how,
        )  # fmt: skip
        assert answer.status_code == status, answer.text
        return answer.json

    def row(self, words):
        """The one row that has these words among its forms."""
        [found] = [r for r in self.ask("GET") if words in [one["text"] for one in r["forms"]]]
        return found

    def do(self, op, row, status=200, **more):
        """Change or confirm a row, given whole or by its words; the answer has the change's key."""
        row = self.row(row) if isinstance(row, str) else row
        key, path = secrets.token_hex(8), "confirmations" if self.person == APPROVER else "changes"
        body = {"key": key, "op": op, "row": row["id"], "version": row["version"], **more}
        return self.ask("POST", f"/{path}", status, json=body) | {"key": key}

    def undo(self, made):
        """Undo what ``do`` made."""
        self.do("undo", {"id": "", "version": ""}, change=made["key"])

    def upload(self, **documents):
        """Have texts accepted and read, each under its id."""
        for document, text in documents.items():
            self.site.accept(document, text.encode())
        self.site.work()

    def states(self, document, words):
        """The states of a document's marks on these words."""
        return Bench(self.site, document).states(words)

    def keep(self, words):
        """Keep a row, with the second reader's agreement."""
        self.do("keep", words)
        return self.second.do("agree", words, reason="identifies-nobody")

    @property
    def second(self):
        """The second reader at the same table."""
        return replace(self, person=APPROVER)


@pytest.fixture
def table(make_database, clock) -> CaseTable:
    """Two documents, read by a fake and searched by the real rules; two officers."""
    site = make_site(make_database, clock)
    ports = {"units": site.units, "vault": site.vault, "detect": DETECT}
    site.consumers["document.accepted"] = partial(
        readings.on_document_accepted, read=site.read, certain=CERTAIN, **ports
    )
    site.consumers["register.changed"] = lambda event, _uow: rereading.read_again(event, **ports)
    site.open_case()
    site.hear("person.access-changed", person=COLLEAGUE, revision=1, active=True)
    site.hear(
        "membership.granted", membership="mem-2", person=COLLEAGUE,
        role=Role.REDACTION_OFFICER.value, agency="", audience="",
    )  # fmt: skip
    made = CaseTable(site)
    made.upload(one=FIRST, two=SECOND)
    return made


def read_first_page(site, copy):
    """The text on a copy's first page."""
    return pypdfium2.PdfDocument(site.opened(copy))[0].get_textpage().get_text_bounded()
