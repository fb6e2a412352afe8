"""Lists the second reader's questions about a document's words, and the answers that hold now.

A question is called a risk. Each of its places has a key, which is a keyed hash of the passage as
the recipient will read it. An answer holds wherever else in the case the same key occurs.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.records import Item, Review, RiskAnswer
from services.redaction.domain.register.entries import Register
from services.redaction.domain.second_reading.residual import Risk, RiskKind
from services.redaction.domain.spans import Replacement
from services.redaction.handlers.approving.copies.edition_plans import FilePlans, freeze_plan
from services.redaction.handlers.approving.copies.subject_access import load_requesters_copy
from services.redaction.handlers.approving.questions.near_copies import CaseFile
from services.redaction.handlers.approving.questions.opened_readings import OpenedReadings
from services.redaction.handlers.approving.questions.passage_answers import CaseAnswers
from services.redaction.handlers.documents.labels import reserving
from services.redaction.handlers.documents.parsed_readings import compute_once
from services.redaction.handlers.documents.register.stored_register import CaseSecrets
from services.redaction.handlers.documents.selections import DocumentOmissions
from services.redaction.handlers.rules.case_rules import KeptMarks
from services.redaction.handlers.rules.second_reading.document_questions import DocumentQuestions
from services.redaction.handlers.rules.second_reading.file_questions import (
    Keys,
    Recipient,
    list_passage_keys,
    write_copies,
)
from shared.domain.copies.audience import Audience
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory


@dataclass(frozen=True, slots=True)
class AskedRisk:
    """A residual risk with the audiences it concerns and the answers so far, by audience.

    ``keys`` has, by audience, the key of the passage at each place. ``new`` are those of them that
    nobody has answered. ``same_as`` is an earlier open risk whose answer will hold for this one.
    """

    risk: Risk
    audiences: tuple[str, ...]
    answers: Mapping[str, RiskAnswer]
    keys: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    new: frozenset[str] = frozenset()
    same_as: str = ""

    @property
    def new_places(self) -> tuple[tuple[int, int], ...]:
        """The places whose passage is still to be answered for somebody."""
        places = []
        for index, place in enumerate(self.risk.places):
            if any(keys[index] in self.new for keys in self.keys.values()):
                places.append(place)
        return tuple(places)

    @property
    def open_for(self) -> tuple[str, ...]:
        """The audiences for which nobody has answered it."""
        return tuple(audience for audience in self.audiences if audience not in self.answers)


@dataclass(frozen=True, slots=True)
class WordQuestions:
    """Asks about the words that a document's copies will show."""

    audiences: Sequence[Audience]
    register: Register
    """The register by which words are judged. A caller may give another than the stored one."""
    stored: CaseSecrets
    """The case's stored register, from which copies are planned, and its salt."""
    review: Review
    omissions: DocumentOmissions
    late_names: Sequence[Risk]
    agreed_keeps: KeptMarks
    readings: OpenedReadings
    units: UnitOfWorkFactory

    def list_risks(self, files: Sequence[CaseFile]) -> list[AskedRisk]:
        """Return the questions without answers, ordered by file, then kind, then place."""
        risks: dict[str, Risk] = {}
        keys_by_risk: dict[str, dict[str, tuple[str, ...]]] = {}
        for file in files:
            questions = self._ask_about_file(file)
            if not questions:
                continue
            all_keys = self._list_keys(file, questions)
            for (recipient, own_risks), own_keys in zip(questions, all_keys, strict=True):
                for risk, keys in zip(own_risks, own_keys, strict=True):
                    risks.setdefault(risk.id, risk)
                    keys_by_risk.setdefault(risk.id, {})[str(recipient.audience)] = keys

        file_order = {file.item.id: index for index, file in enumerate(files)}
        kinds = list(RiskKind)
        ordered = sorted(
            risks.values(),
            key=lambda risk: (file_order[risk.item], kinds.index(risk.kind), risk.places),
        )
        return [
            AskedRisk(risk, tuple(keys_by_risk[risk.id]), answers={}, keys=keys_by_risk[risk.id])
            for risk in ordered
        ]

    def _ask_about_file(self, file: CaseFile) -> list[tuple[Recipient, tuple[Risk, ...]]]:
        """Return each recipient about whose copy of the file there are questions, with those."""
        item = file.item
        reading, vault = self.readings.open(item), self.readings.vault
        document = DocumentQuestions(
            review=self.review,
            register=self.register,
            omissions=self.omissions,
            late_names=self.late_names,
            agreed_keeps=self.agreed_keeps,
            units=self.units,
            vault=vault,
        )
        readers = {
            audience: load_requesters_copy(
                item, reading, audience, self.register, self.units, vault
            )
            for audience in self.audiences
        }
        questions = document.ask_about_file(item, file.proposals, readers)
        return [(recipient, risks) for recipient, risks in questions if risks]

    def _list_keys(
        self, file: CaseFile, questions: Sequence[tuple[Recipient, tuple[Risk, ...]]]
    ) -> tuple[Keys, ...]:
        """Return the keys of each recipient's questions, which follow from their copy's words."""
        reading = self.readings.open(file.item)
        copies = self._write_copies(file.item, [recipient for recipient, _ in questions])
        by_reader = tuple(
            (recipient.reader, risks, copy)
            for (recipient, risks), copy in zip(questions, copies, strict=True)
        )
        return compute_once(list_passage_keys, reading, file.proposals, self.stored.salt, by_reader)

    def _write_copies(
        self, item: Item, recipients: Sequence[Recipient]
    ) -> tuple[tuple[Replacement, ...], ...]:
        """Return what each recipient's copy has in place of what, and store any new labels."""
        reading, vault = self.readings.open(item), self.readings.vault
        file_plans = FilePlans(
            item, reading, self.units, vault, self.readings.actor, self.stored.register
        )
        plans = tuple(
            freeze_plan(file_plans.plan(recipient.audience, open_too=True))
            for recipient in recipients
        )

        def write(labeller: Labeller) -> tuple[tuple[Replacement, ...], ...]:
            labels_before = tuple(sorted(labeller.assigned.items()))
            copies, labels_after = compute_once(write_copies, reading, plans, labels_before)
            labeller.assigned = dict(labels_after)
            return copies

        return reserving(item.case, write, units=self.units, vault=vault)


def add_answers(
    review: Review, risks: Sequence[AskedRisk], uow: UnitOfWork
) -> tuple[AskedRisk, ...]:
    """Return the risks with the answers that hold for them now, and with what is new in each."""
    if not risks:
        return ()
    all_keys: set[str] = set()
    for question in risks:
        all_keys.update(*question.keys.values())
    case_answers = CaseAnswers(review, all_keys, uow)

    first_asked_in: dict[str, str] = {}  # by unanswered key, the id of the first risk that has it
    answered = []
    for question in risks:
        answers: dict[str, RiskAnswer] = {}
        new_keys: set[str] = set()
        for audience in question.audiences:
            keys = question.keys.get(audience, ())
            answer = case_answers.find_answer(question.risk, audience, keys)
            if answer:
                answers[audience] = answer
            else:
                new_keys |= case_answers.list_unanswered(question.risk, audience, keys)

        same_as = ""
        if new_keys and new_keys <= first_asked_in.keys():
            # Earlier questions cover all its passages, so their answers will settle this one.
            same_as = first_asked_in[min(new_keys)]
        for key in new_keys:
            first_asked_in.setdefault(key, question.risk.id)
        answered.append(
            replace(question, answers=answers, new=frozenset(new_keys), same_as=same_as)
        )
    return tuple(answered)
