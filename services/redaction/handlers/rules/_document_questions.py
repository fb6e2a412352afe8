"""Asks about the words that the copies of a document's files show.

The second reader gets these questions before approval. Afterwards, a live copy is held to them.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, replace

from services.redaction.domain.passages import Passage
from services.redaction.domain.reading import Reading
from services.redaction.domain.records import Item, Proposal, Review
from services.redaction.domain.register import Register
from services.redaction.domain.residual import Risk
from services.redaction.engine.subject_access import RequestersCopy
from services.redaction.handlers.documents._record_dates import apply_to_file
from services.redaction.handlers.documents.own_papers import is_paper
from services.redaction.handlers.documents.parsed_readings import compute_once
from services.redaction.handlers.documents.withheld_passages import withheld_from
from services.redaction.handlers.rules.file_questions import FileState, Recipient, list_questions
from services.redaction.handlers.rules.secret_questions import FileSecrets, load_file_secrets
from shared.domain.audience import Audience
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Vault


@dataclass(frozen=True, slots=True)
class DocumentQuestions:
    """What the questions about one document depend on, besides the marks of each file."""

    review: Review
    register: Register
    items: Mapping[str, Item]
    """Every file of the document, by id."""
    passages: Sequence[Passage]
    late_names: Sequence[Risk]
    agreed_keeps: Collection[str]
    """The ids of the marks that two people agreed to keep."""
    open_reading: Callable[[Item], Reading]
    units: UnitOfWorkFactory
    vault: Vault

    def ask_about_file(
        self,
        item: Item,
        marks: Sequence[Proposal],
        readers: Mapping[Audience, RequestersCopy | None],
    ) -> list[tuple[Recipient, tuple[Risk, ...]]]:
        """Return each reader with the questions about their copy of a file.

        A subject access requester is given with what she reads beyond a relative's copy.
        """
        reading = self.open_reading(item)
        with self.units() as uow:
            register = apply_to_file(self.register, item, uow)
        secrets = load_file_secrets(
            item,
            reading.text,
            register,
            self.units,
            self.vault,
            has_earlier_sentences=reading.has_earlier_sentences,
        )
        recipients = tuple(
            self._describe_recipient(audience, requesters_copy, secrets)
            for audience, requesters_copy in readers.items()
        )
        with self.units() as uow:
            is_own_paper = item.path == "0" and is_paper(self.review, uow)
        state = FileState(
            item=item.id,
            proposals=tuple(marks),
            register=register,
            agreed=frozenset(self.agreed_keeps),
            late=tuple(risk for risk in self.late_names if risk.item == item.id),
            is_record=not is_own_paper,
        )
        questions = compute_once(list_questions, reading, state, recipients)
        return list(zip(recipients, questions, strict=True))

    def _open_text(self, item_id: str) -> str:
        return self.open_reading(self.items[item_id]).text

    def _describe_recipient(
        self, audience: Audience, requesters_copy: RequestersCopy | None, secrets: FileSecrets
    ) -> Recipient:
        """Return what is withheld from an audience in a file, and what she reads as a requester."""
        item = secrets.item
        withheld = withheld_from(audience, item.id, self.passages, self.register, self._open_text)
        about_secrets = {risk.id: risk for risk in secrets.list_risks(audience, withheld)}
        recipient = Recipient(audience, tuple(withheld), tuple(about_secrets.values()))
        if requesters_copy is None:
            return recipient
        withheld_places = [(passage.start, passage.end) for passage in withheld]
        sentences = requesters_copy.list_risks(item.id, secrets.text, withheld_places)
        own_places = frozenset((span.start, span.end) for span in requesters_copy.shown)
        return replace(recipient, is_requester=True, own=own_places, sentences=tuple(sentences))
