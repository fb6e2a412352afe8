"""One case in the product, with its people, beside the model of it."""

from collections.abc import Callable
from typing import Any

from werkzeug.test import TestResponse

from services.commands.demo.stories.judgement import show_undecided
from shared.contracts.marks import Mark
from shared.domain.ids import new_id
from shared.ports.vault import Actor, ObjectContext
from tests.security.sequences.exchange import Exchange, Job
from tests.security.sequences.model import PROFESSIONALS, PUBLIC, RELATIVES, Model
from tests.security.sequences.papers import CHILD_NAME

AUDIENCES = {
    "reviewer": "REVIEWER",
    "partners": "PARTNER",
    "panel": "PANEL",
    "father": "FAMILY:Father",
    "mother": "FAMILY:Mother",
    "aunt": "FAMILY:Aunt",
    "uncle": "FAMILY:Uncle",
    RELATIVES: "FAMILY",
    PUBLIC: "PUBLIC",
}
_NAMES = {
    "father": "Owen Doyle",
    "mother": "Carys Pugh",
    "aunt": "Nerys Vaughan",
    "uncle": "Huw Bevan",
}
LATER_RELATIVES = ("aunt", "uncle")
_ROLES = {
    "officer": "redaction-officer",
    "colleague": "redaction-officer",
    "approver": "redaction-approver",
    "manager": "partnership-manager",
    "reviewer": "reviewer",
    "panel": "panel-secretariat",
}


class Refusal(Exception):
    """The product refused a step, or the step does not apply now."""


def require(condition: object) -> None:
    """Raise Refusal unless a step applies."""
    if not condition:
        raise Refusal


def read_answer(answer: TestResponse) -> Any:
    """Its JSON. Raises Refusal for a conflict; any other error is a fault of product or test."""
    require(answer.status_code != 409)
    assert answer.status_code < 400, (answer.request.path, answer.status_code, answer.text[-3000:])
    return answer.json if answer.data else None


class Case:
    """A new case with a child, both parents, a reviewer and the Panel. The parents may download.

    ``opened`` are the recipients and documents of which a copy was ever opened. ``undos`` has,
    by person, what takes back their last change for the whole case. ``reports`` are the
    documents that the partnership wrote.
    """

    def __init__(self, exchange: Exchange) -> None:
        self.exchange, self.model, self.id = exchange, Model(), new_id("case")
        self.opened: set[tuple[str, str]] = set()
        self.reports: set[str] = set()
        self.releases: set[str] = set()  # those that were ever listed for the reviewer
        self.undos: dict[str, Callable[[], None]] = {}
        self.slips: dict[tuple[str, str], Any] = {}  # results to undo, by document and kind
        exchange.vault.create_case(self.id)
        self.announce("case.opened", reference="CSPR-1")
        exchange.let_relatives_download(self.id)  # so that every way out is tried
        for name in _ROLES:
            self._admit(name)
        self.register(label="Child A", role="child", names=[CHILD_NAME])
        for name in ("father", "mother"):
            self.add_relative(name)
        exchange.deliver()

    def make_id(self, name: str) -> str:
        """The product's id for a person or document of this case."""
        return f"{name}-{self.id}"

    def announce(self, event_type: str, **body: object) -> None:
        """Say something about the case as intake or notification."""
        self.exchange.announce(event_type, self.id, **body)

    def settle(self) -> None:
        """Deliver the events of a step. Reading and building wait for steps of their own."""
        self.exchange.deliver()

    def _admit(self, name: str) -> None:
        person, role = self.make_id(name), _ROLES.get(name, "family")
        self.announce("person.access-changed", person=person, revision=1, active=True)
        self.announce(
            "membership.granted", membership=f"mem-{person}", person=person, role=role, agency="",
            audience=AUDIENCES[name] if role in {"family", "reviewer"} else "",
        )  # fmt: skip
        if name in PROFESSIONALS or role == "family":
            self.model.add_recipient(name)

    def add_relative(self, name: str) -> None:
        """Put a relative on the register and invite them."""
        role = "relative" if name in LATER_RELATIVES else "parent"
        self.register(label=name.title(), role=role, names=[_NAMES[name]])
        self._admit(name)

    def list_later_relatives(self) -> list[str]:
        """Those who were added after the case was opened."""
        return [name for name in self.model.recipients if name in LATER_RELATIVES]

    def register(self, **entry: object) -> None:
        """Add a person to the register."""
        path = f"/cases/{self.id}/register"
        known = self.ask("officer", "GET", path)
        entries = [*known["register"].get("entries", ()), {"kind": "person", **entry}]
        register = {**known["register"], "entries": entries}
        self.ask(
            "officer", "PUT", path, json={"base_version": known["version"], "register": register}
        )

    def ask(self, person: str, method: str, path: str, **how: Any) -> Any:
        """The answer of redaction's API; raises as ``read_answer``."""
        return read_answer(
            self.exchange.ask("redaction", self.make_id(person), method, path, **how)
        )

    def ask_about(self, name: str, person: str, method: str, path: str = "", **how: Any) -> Any:
        """The same about a document."""
        return self.ask(person, method, f"/documents/{self.make_id(name)}{path}", **how)

    def choose_the_rest(self, name: str, whom: str, *, afresh: bool = False) -> bool:
        """The officer shows a relative all that is undecided in a record, and sends that on.

        With ``afresh`` she also shows what starts as left out because another document has it so.
        Return whether there was anything to do. There is not for a paper, or for anybody else.
        """
        audience = AUDIENCES.get(whom, whom)
        path = f"/documents/{self.make_id(name)}/passages"
        if not audience.startswith("FAMILY:"):
            return False
        officer, query = self.make_id("officer"), {"audience": audience}
        listed = self.exchange.ask("redaction", officer, "GET", path, query_string=query)
        if listed.json.get("code") == "not-a-record":
            return False
        record = read_answer(listed)
        if afresh and not record["is_sent_on"]:
            for passage in record["passages"]:
                passage["needs_decision"] |= passage["state"] in {"left-out", "part"}
        choices = show_undecided(record, audience)
        if choices:
            self.ask("officer", "POST", path, json=choices)
        return bool(choices)

    def confirm_copies(self, name: str, whom: str) -> list[str]:
        """The second reader fetches and confirms the copy of a relative or the public.

        Return the notes that stood beside its passages.
        """
        audience, notes = AUDIENCES.get(whom, whom), []
        query, unconfirmed = {"audience": audience}, audience.startswith(("FAMILY", "PUBLIC"))
        while unconfirmed:
            fetched = self.ask_about(name, "approver", "GET", "/copies", query_string=query)
            notes += [note for passage in fetched["passages"] for note in passage["notes"]]
            sent = {"audiences": [audience], "receipt": fetched["receipt"]}
            confirmed = self.ask_about(name, "approver", "POST", "/copies", json=sent)
            unconfirmed = confirmed["unconfirmed"]
            assert fetched["receipt"] or not unconfirmed, "nothing was given to confirm"
        return notes

    def ask_storage(self, person: str, method: str, path: str, **how: Any) -> TestResponse:
        """The answer of storage's API."""
        return self.exchange.ask("storage", self.make_id(person), method, path, **how)

    def change(self, name: str, op: str, **arguments: object) -> str:
        """One change of the officer's at the workbench; its key."""
        changes = [{"key": new_id("key"), "op": op, **arguments}]
        sent = {"changes": changes, "workbench": False}
        [result] = self.ask_about(name, "officer", "POST", "/changes", json=sent)["results"]
        require(not (op == "undo" and result["error"]))
        require(not (result["error"] and result["error"]["code"] == "row-confirmed"))
        assert result["error"] is None, result
        return changes[0]["key"]

    def find_marks(self, name: str, words: str) -> dict[str, str]:
        """The state of each proposal on these words in a document, by its id."""
        [place] = self.ask_about(name, "officer", "POST", "/search", json={"words": words})["hits"]
        return {
            one["id"]: one["state"]
            for one in self.ask_about(name, "officer", "GET")["proposals"]
            if one["item"] == place["item"]
            and one["start"] < place["end"]
            and place["start"] < one["end"]
        }

    def check_text(self, text: str, whom: str = "father") -> list[Mark]:
        """What holds back a manager's answer to somebody."""
        key = new_id("ans")
        place = ObjectContext(self.id, key, 1, "answer")
        self.exchange.vault.seal(key, place, [text.encode()], Actor("intake", "answer-message"))
        self.announce("answer.written", message=key, object=key, audience=AUDIENCES.get(whom, whom))
        self.exchange.deliver()
        answer = self.exchange.said["answer.checked"].body
        assert answer["message"] == key
        return list(map(Mark.parse, answer["marks"]))

    def list_documents(self, *states: str) -> list[str]:
        """The documents that the queue shows in one of these states."""
        listed = self.ask("officer", "GET", f"/cases/{self.id}/documents")
        ids = {one["id"] for one in listed if one["state"] in states}
        return [name for name in self.model.documents if self.make_id(name) in ids]

    def list_jobs(self, event_type: str, *about: str) -> list[Job]:
        """The waiting jobs of one type; ``about`` is a document, and then perhaps a recipient."""
        return [
            job
            for job in self.exchange.jobs
            if job.event.type == event_type and self.describe_job(job)[: len(about)] == about
        ]

    def describe_job(self, job: Job) -> tuple[str, ...]:
        """Its document, and its recipient if it has one."""
        body = job.event.body
        whom = [name for name, audience in AUDIENCES.items() if audience == body.get("audience")]
        return (self.find_name(body["document"]), *whom)

    def find_name(self, document: str) -> str:
        """What the model calls the document with this id."""
        return document.removesuffix(f"-{self.id}")
