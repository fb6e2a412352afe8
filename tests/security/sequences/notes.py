"""A case whose documents a test words itself, on the real redaction and storage services."""

from collections.abc import Iterator
from contextlib import closing

import pypdfium2
import pytest

from services.redaction.domain.records import Edition, EditionState
from services.redaction.handlers.documents.reviews import edition_context
from shared.domain.ids import new_id
from shared.ports.vault import Actor, ObjectContext
from tests.builders.redaction.older_cases import approving_alone
from tests.security.sequences.case import AUDIENCES, Case, read_answer
from tests.security.sequences.exchange import READ, Exchange
from tests.security.sequences.screens import Choosing


@pytest.fixture(scope="module")
def exchange(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Exchange]:
    """One pair of services for a file's tests."""
    with closing(Exchange(tmp_path_factory.mktemp("exchange"))) as made:
        yield made


@pytest.fixture
def case(exchange) -> Notes:
    """A new case."""
    exchange.jobs.clear()
    exchange.failures.clear()
    return Notes(exchange)


class Notes(Case):
    """Every step ends with all its events handled. A name that begins ``paper-`` is a report."""

    def settle(self):
        """Let the workers finish, and a second pass."""
        self.exchange.deliver()
        while self.exchange.jobs:
            self.exchange.finish(self.exchange.jobs[0])
        assert not self.exchange.failures, self.exchange.failures
        self.exchange.clock.move(seconds=1)

    def upload(self, name, content, replaces="", kind="txt", own_purpose="review-report"):
        """Have a text, or the bytes of a file, accepted and read."""
        key, version, is_own = self.make_id(name), 1 + bool(replaces), name.startswith("paper-")
        data = content.encode() if isinstance(content, str) else content
        place = ObjectContext(self.id, key, version, "original")
        sealed = self.exchange.vault.seal(key, place, [data], Actor("intake", "upload"))
        purpose, agency = (own_purpose, "partnership") if is_own else ("health", "agency-1")
        reference = f"H-{len(self.ask('officer', 'GET', f'/cases/{self.id}/documents')) + 1:02d}"
        self.announce(
            "document.named", document=key, reference=reference, purpose=purpose, audience=""
        )
        if is_own:
            self.announce("document.written", document=key, people=["uploader"], audience="")
        if replaces:
            self.announce("document.replaced", document=self.make_id(replaces))
        self.announce(
            READ, document=key, version=version, object=sealed.object, sha256=sealed.sha256,
            file_type=kind, agency=agency, request="request-1", person="uploader",
            replaces=replaces and self.make_id(replaces),
        )  # fmt: skip
        self.settle()

    def change_register(self, child=None, **changes):
        """Save the register with these keys, and with more details of the child."""
        path = f"/cases/{self.id}/register"
        known = self.ask("officer", "GET", path)
        register = known["register"] | changes
        register["entries"][0] |= child or {}
        sent = {"base_version": known["version"], "register": register}
        self.ask("officer", "PUT", path, json=sent)
        self.settle()

    def read_copy(self, name, whom):
        """The words of a recipient's proved copy, released or not; empty if there is none."""
        where = {"document": self.make_id(name), "audience": AUDIENCES[whom]}
        with self.exchange.units() as uow:
            editions = uow.find(Edition, state=EditionState.PROVED, **where)
        said = []
        for edition in editions:
            actor = Actor("redaction", "build-edition")
            source = self.exchange.vault.open(edition.object, edition_context(edition), actor)
            with pypdfium2.PdfDocument(b"".join(source.chunks())) as pdf:
                said += [page.get_textpage().get_text_bounded() for page in pdf]
        return " ".join(" ".join(said).split())

    def withdraw(self, name, reason="wrong-child"):
        """The agency takes a document back."""
        key = self.make_id(name)
        self.announce("document.withdrawn", document=key, reason=reason, person="uploader")
        self.settle()

    def destroy_sources(self):
        """Two people destroy the agencies' files."""
        self.exchange.vault.destroy_sources(self.id, "per-manager", "per-partner")
        self.settle()

    def locate(self, name, words):
        """The file, start and end of the first place of some words."""
        hit = self.ask_about(name, "officer", "POST", "/search", json={"words": words})["hits"][0]
        return {key: hit[key] for key in ("item", "start", "end")}

    def try_change(self, name, op, **arguments):
        """The result of a change at the workbench, which may have an error."""
        sent = {"changes": [{"key": new_id("key"), "op": op, **arguments}], "workbench": False}
        [result] = self.ask_about(name, "officer", "POST", "/changes", json=sent)["results"]
        self.settle()
        return result

    def decide(self, name, words, state, **how):
        """Decide the marks on some words of a page."""
        marks = self.find_marks(name, words)
        return self.try_change(name, "decide", marks=marks, state=state, **how)

    def withhold(self, name, words, whom="father", **how):
        """Withhold some words of an open document."""
        how |= {"audiences": [AUDIENCES[whom]], "reason": "harm"}
        return self.try_change(name, "withhold", **self.locate(name, words), **how)

    def list_withheld(self, name):
        """What the workbench shows as withheld in a document."""
        return self.ask_about(name, "officer", "GET", "/workbench")["withheld"]

    def stop_withholding(self, name):
        """Stop all that was withheld in an open document itself; what it repeats stays."""
        for passage in self.list_withheld(name):
            if not passage["source"]:
                assert self.try_change(name, "unwithhold", passage=passage["id"])["error"] is None

    def mark_secret(self, name):
        """On the father's screen, mark a document's first passage as an informant's."""
        assert Choosing(self, name).press("secret:informant").status == 303

    def find_row(self, words):
        """The first row of the table that has these words, with its sentences."""
        path = f"/cases/{self.id}/table"
        rows = self.ask("officer", "GET", path)
        found = [r for r in rows if any(words.lower() in f["text"].lower() for f in r["forms"])]
        assert found, f"no row has {words}"
        return self.ask("officer", "GET", f"{path}/rows/{found[0]['id']}")

    def find_stranger(self, words):
        """The one unregistered person who has these words in a name."""
        people = self.ask("officer", "GET", f"/cases/{self.id}/people")
        [found] = [person for person in people if any(words in name for name in person["names"])]
        return found

    def send_row(self, person, op, row="", /, **more):
        """A change in the table, to the row with these words: its answer, ``status`` and ``key``."""
        sent = {"key": new_id("key"), "op": op, **more}
        if row:
            shown = self.find_row(row)
            sent |= {"row": shown["id"], "version": shown["version"]}
        path = f"/cases/{self.id}/table/{'confirmations' if person == 'approver' else 'changes'}"
        answer = self.exchange.ask("redaction", self.make_id(person), "POST", path, json=sent)
        self.settle()
        return answer.json | {"status": answer.status_code, "key": sent["key"]}

    def submit(self, name):
        """Take out what is left to decide, and send a document on."""
        self.ask_about(name, "officer", "POST", "/decisions/rest")
        marks = self.ask_about(name, "officer", "GET")["proposals"]
        if coming := [mark["id"] for mark in marks if mark["state"] == "open"]:
            decision = {"proposals": coming, "state": "accepted"}
            self.ask_about(name, "officer", "POST", "/decisions", json=decision)
        self.ask_about(name, "officer", "POST", "/submission")
        self.settle()

    def list_questions(self, name, whom):
        """What the second reader has yet to answer before somebody gets a document."""
        query = {"audience": AUDIENCES[whom]}
        asked = self.ask_about(name, "approver", "GET", "/risks", query_string=query)
        return [one for one in asked["risks"] if one["open_for"]]

    def approve(self, name, whom):
        """Pass whatever is undecided or asked, as two tired readers would, and have it built."""
        self.choose_the_rest(name, whom)
        self.confirm_copies(name, whom)
        self._answer_and_approve(name, whom)

    def share_alone(self, name, whom="father"):
        """Give a relative a whole record as an earlier release could: with no officer's choice."""
        self.submit(name)
        with approving_alone():
            self._answer_and_approve(name, whom)

    def _answer_and_approve(self, name, whom):
        sent = {"audiences": [AUDIENCES[whom]]}
        if risks := self.list_questions(name, whom):
            answers = [{"risk": one["id"], "reason": "needed-for-learning"} for one in risks]
            self.ask_about(name, "approver", "POST", "/risks", json=sent | {"answers": answers})
        self.ask_about(name, "approver", "POST", "/approvals", json=sent)
        self.settle()

    def share(self, name, whom="father"):
        """Submit and approve."""
        self.submit(name)
        self.approve(name, whom)

    def read(self, name, whom="father"):
        """The words of a document that a recipient can download now; empty if they have no copy."""
        said = []
        for release in read_answer(self.ask_storage(whom, "GET", "/releases")):
            for item in (one for one in release["items"] if one["document"] == self.make_id(name)):
                got = self.ask_storage(whom, "GET", f"/releases/{release['id']}/files/{item['id']}")
                with pypdfium2.PdfDocument(got.data) as pdf:
                    said += [page.get_textpage().get_text_bounded() for page in pdf]
        return " ".join(" ".join(said).split())
