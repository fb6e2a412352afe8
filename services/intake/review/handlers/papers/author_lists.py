"""The lists of words that a redaction officer asks the authors of papers to change."""

from dataclasses import dataclass
from datetime import datetime

from services.intake.domain.documents.accepted import OwnDocument
from services.intake.domain.drafts import AuthorListNote
from services.intake.notices import send_notice
from services.intake.review.handlers.papers.own_documents import Sent, sent_as
from shared.contracts.envelope import Event
from shared.domain.access.policy import Subject
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, Vault
from shared.sealed.author_lists import Sentence, load_sentences, make_list_context, may_read_list
from shared.sealed.sealed_text import ignore_destroyed_key


@dataclass(frozen=True, slots=True)
class OpenedList:
    """The sentences of one paper that have words to change. ``purpose`` says what paper it is."""

    paper: Sent
    purpose: str
    sent_at: datetime
    sentences: list[Sentence]


def on_author_list_sent(event: Event, uow: UnitOfWork) -> None:
    """Keep the newest list about a paper, and tell its authors unless the draft has ended."""
    document = event.body["document"]
    for known in uow.find(AuthorListNote, id=document):
        if known.sent_at > event.occurred_at:
            return
    paper = sent_as(document, uow)
    if paper is None or not paper.stands:
        return
    uow.remove(AuthorListNote, document)
    uow.add(AuthorListNote(document, event.case, event.body["object"], event.occurred_at))
    send_notice("words-to-change", event.case, document, uow, people=event.body["people"])


def has_list_for(reader: Subject, paper: Sent) -> bool:
    """Return whether there is a list about a paper that this person may read now."""
    if not (paper.has_author_list and paper.stands):
        return False
    return may_read_list(reader, paper.upload.case, paper.authors)


def open_lists(reader: Subject, case: str, uow: UnitOfWork, vault: Vault) -> list[OpenedList]:
    """Return the lists that this person may read now, newest first. Each opening is logged."""
    actor = Actor(reader.person, "author-list")
    opened = []
    for note in uow.find(AuthorListNote, case=case, order_by="sent_at", descending=True):
        paper = sent_as(note.id, uow)
        if paper is None or not has_list_for(reader, paper):
            continue
        purpose = uow.get(OwnDocument, note.id).purpose
        with ignore_destroyed_key():
            data = vault.read(note.object, make_list_context(case, note.id), actor)
            opened.append(OpenedList(paper, purpose, note.sent_at, load_sentences(data)))
    return opened
