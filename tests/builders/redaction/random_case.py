"""Plays a case at random, with names that collide. Documents are opened only now and then."""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime
from functools import partial
from random import Random

from services.redaction.domain.case_table.rows import Row, RowState
from services.redaction.domain.case_table.terms import Owner
from services.redaction.domain.marks.decisions import CERTAIN
from services.redaction.domain.marks.workbench_records import AppliedChange
from services.redaction.domain.names.uncertain_labels import is_uncertain
from services.redaction.domain.records import ProposalState, Review, ReviewState
from services.redaction.handlers.deciding.case_table import changes as table_changes
from services.redaction.handlers.rules.case_table.case_terms import load_terms
from services.redaction.web.desk import Desk
from shared.domain.errors import Conflict, Invalid, Refused
from tests.builders.redaction.case_names import open_site
from tests.builders.redaction.room import APPROVER, CASE, OFFICER
from tests.builders.redaction.site import Site

FAMILY = [
    {"label": "Child A", "kind": "person", "role": "child", "names": ["Amelia Pugh"]},
    {"label": "Mother", "kind": "person", "role": "parent", "names": ["Carys Pugh"]},
    {"label": "Father", "kind": "person", "role": "parent", "names": ["Owen Doyle"]},
]
RELATIVES = [
    {"label": "Uncle", "kind": "person", "role": "relative", "names": ["Daniel Mensah"]},
    {"label": "Aunt", "kind": "person", "role": "relative", "names": ["Elizabeth Holt"]},
]
FIRST_NAMES = {"Carys": "Mrs", "Elizabeth": "Mrs", "Daniel": "Mr", "Owen": "Mr"}
NICKNAMES = {"Elizabeth": "Liz", "Daniel": "Dan"}
SURNAMES = ["Doyle", "Holt", "Mensah", "Pugh"]
SENTENCES = [
    "Then {first} {surname} rang.",
    "Then {first} {surname} rang. Later {first} came.",
    "We met {title} {first} {surname} there.",
    "We met Dr {first} {surname} there.",
    "{first} {surname} (school nurse) came.",
    "Then {first} Lee {surname} wrote.",
    "Then {first} {surname} Okoro wrote.",
    "We spoke to {title} {surname} about it.",
    "We spoke to Dr {surname} about it.",
    "We spoke to {first} about it.",
    "We spoke to {nickname} about it.",
    "It was signed by {first[0]} {surname} that day.",
    "It was signed by {first[0]}{surname[0]} that day.",
    "Name: {first} {surname}\nAlso known as: Donna Reeve",
    "Then Donna Reeve rang.",
    "the bag was with okoro in Dewsbury.",
    "Ring 07700 900123 about the zorvath one.",
]
MOST_DOCUMENTS = 8


@dataclass
class RandomCase:
    """A site, and what has been played on it."""

    site: Site
    random: Random
    story: list[str] = field(default_factory=list)
    sent_on_at: dict[str, datetime] = field(default_factory=dict)
    undos: list[Callable[[], object]] = field(default_factory=list)

    @classmethod
    def open(cls, make_database, clock, seed: int) -> RandomCase:
        """Return a case with a family on its register, and two documents."""
        site = open_site(make_database, clock)
        read = site.consumers["document.accepted"]
        site.consumers["document.accepted"] = partial(read, certain=CERTAIN)
        site.register({"entries": FAMILY})
        case = cls(site, Random(seed))
        case.upload()
        case.upload()
        site.work()
        return case

    def play_step(self) -> None:
        """Do one thing, and let the worker finish. What the service refuses is a step too."""
        weights = {
            self.upload: 5,
            self.decide_mark: 3,
            self.answer_name: 2,
            self.select_word: 1,
            self.decide_row: 3,
            self.agree: 2,
            self.join_people: 2,
            self.undo: 2,
            self.submit: 3,
            self.approve: 3,
            self.change_register: 1,
            self.withdraw: 0.5,
        }
        [step] = self.random.choices(list(weights), list(weights.values()))
        self.site.clock.forward(1)
        # IndexError: there is nothing to choose from.
        with suppress(Conflict, Invalid, Refused, IndexError):
            step()
        self.site.work()

    def list_documents(self, *states: ReviewState) -> list[str]:
        """Return the ids of the documents in these states, or in any."""
        with self.site.units() as uow:
            reviews = uow.find(Review, case=CASE, order_by="id")
        return [review.id for review in reviews if not states or review.state in states]

    def upload(self) -> None:
        """A short document arrives."""
        number = len(self.list_documents())
        if number < MOST_DOCUMENTS:
            text = "\n\n".join(self._write_sentence() for _ in range(self.random.randint(2, 4)))
            self.story.append(f"upload doc-{number}: {text!r}")
            self.site.accept(f"doc-{number}", text.encode())

    def decide_mark(self) -> None:
        """Redact or keep a mark: in its place, as a key press does, or for the case."""
        document = self._choose_open_document()
        mark = self.random.choice(self.site.proposals(document))
        self._change_document(
            document,
            "decide",
            marks={mark.id: mark.state},
            state=self.random.choice([ProposalState.ACCEPTED, ProposalState.REJECTED]),
            scope=self.random.choice(["here", "", "case"]),
            everywhere=False,
        )

    def answer_name(self) -> None:
        """Say who is meant by a name that is in doubt."""
        document = self._choose_open_document()
        marks = self.site.proposals(document)
        mark = self.random.choice([mark for mark in marks if is_uncertain(mark.label)])
        person = self.random.choice(mark.candidates)
        self._change_document(document, "identify", marks={mark.id: mark.state}, entry=person)

    def select_word(self) -> None:
        """Redact a word that no detector finds."""
        document = self._choose_open_document()
        self.site.proposals(document)
        self.story.append(f"add words {document}")
        self.site.add_words(document, "zorvath")

    def decide_row(self) -> None:
        """Redact, hide or keep a row of the table."""
        op = self.random.choice(["take-out", "take-out", "hide", "keep", "keep"])
        self._change_table(op, self.random.choice(self._list_rows()), forms=[])

    def agree(self) -> None:
        """The second reader agrees to a Keep."""
        row = self.random.choice([row for row in self._list_rows() if row.state is RowState.KEPT])
        self._change_table("agree", row, person=APPROVER, reason="identifies-nobody")

    def join_people(self) -> None:
        """Say that two unregistered people are one."""
        people = [row for row in self._list_rows() if row.key.owner is Owner.LABEL]
        row, into = self.random.choice(people), self.random.choice(people)
        self._change_table("merge", row, into=into.id)

    def undo(self) -> None:
        """Undo one of the last changes."""
        undo = self.random.choice(self.undos[-3:])
        self.undos.remove(undo)
        undo()

    def submit(self) -> None:
        """Redact the rest of a document, and send it on."""
        document = self._choose_open_document()
        self.story.append(f"submit {document}")
        self.site.proposals(document)
        self.site.decide_all(document)
        self.site.submit(document)
        self.sent_on_at[document] = self.site.clock.now()

    def approve(self) -> None:
        """Approve a document for the reviewer or for the mother."""
        document = self.random.choice(self.list_documents(ReviewState.SUBMITTED))
        audience = self.random.choice(["REVIEWER", "FAMILY:Mother"])
        self.story.append(f"approve {document} for {audience}")
        self.site.answer(document, audience)
        self.site.approve(document, audience)

    def change_register(self) -> None:
        """Put relatives on the register, or take them off."""
        relatives = self.random.sample(RELATIVES, self.random.randint(0, len(RELATIVES)))
        self.story.append(f"register {[entry['label'] for entry in relatives]}")
        self.site.register({"entries": [*FAMILY, *relatives]})

    def withdraw(self) -> None:
        """A document is withdrawn, and its people with it."""
        document = self._choose_open_document()
        self.story.append(f"withdraw {document}")
        self.site.withdraw(document)

    def _write_sentence(self) -> str:
        first = self.random.choice(list(FIRST_NAMES))
        return self.random.choice(SENTENCES).format(
            first=first,
            title=FIRST_NAMES[first],
            nickname=NICKNAMES.get(first, first),
            surname=self.random.choice(SURNAMES),
        )

    def _choose_open_document(self) -> str:
        return self.random.choice(self.list_documents(ReviewState.PROPOSED))

    def _list_rows(self) -> list[Row]:
        entries = [entry["label"] for entry in (*FAMILY, *RELATIVES)]
        with self.site.units() as uow:
            return load_terms(CASE, uow, self.site.vault, entries=entries).rows

    def _change_document(self, document: str, op: str, **arguments: object) -> None:
        self.story.append(f"{op} {document} {arguments}")
        self.site.proposals(document)
        made: AppliedChange = self.site.act(Desk.apply_change, document, op, **arguments)
        if op != "undo":
            key = made.id.removeprefix(f"{document}.")
            self.undos.append(partial(self._change_document, document, "undo", change=key))

    def _change_table(self, op: str, row: Row, person: str = OFFICER, **arguments: object) -> None:
        key = f"change-{len(self.story)}"
        self.story.append(f"{op} row {row.label or row.key.name} {arguments} as {key}")
        change = {"key": key, "op": op, "row": row.id, "version": row.version, **arguments}

        def apply(desk: Desk) -> None:
            table_changes.apply(CASE, change, desk.act_as_officer(), desk.units)

        self.site.act(apply, person=person)
        if op != "undo":
            self.undos.append(partial(self._change_table, "undo", row, person, change=key))
