"""A record as who asks sees it: its values, its files, its check and its answers."""

from dataclasses import dataclass, replace
from typing import Any

from services.intake.domain.case_records import CaseRecord, Field, FieldType, typed_text
from services.intake.domain.documents.accepted import DocumentState, WorkStage
from services.intake.domain.requests.asking import AgencyRequest
from services.intake.domain.text_checks import TextCheck
from services.intake.handlers.case_records import (
    TO,
    Kind,
    Recording,
    list_taken_back,
    readable,
    records_at,
    within_reach,
)
from services.intake.people.records import Agency
from services.intake.review.handlers.overview.progress import AGENCY, sides
from services.intake.review.handlers.papers.own_documents import sent_as
from services.intake.views.own_documents import Shown, shown
from shared.domain.access.policy import Target
from shared.domain.document_names import sender_of
from shared.web.access.guard import may


@dataclass(frozen=True, slots=True)
class Answers:
    """A record's answers of one kind. ``form`` is where who asks adds one; empty if they cannot."""

    kind: Kind
    cards: list[Card]
    form: str
    waiting: bool
    """Whether there is one that who asks cannot read until its check has passed."""


@dataclass(frozen=True, slots=True)
class Card:
    """One record. ``checks`` have not passed; ``change`` is where who asks can correct it."""

    kind: Kind
    record: CaseRecord
    asked: tuple[Field, ...]
    values: dict[str, Any]
    files: dict[str, Shown]
    checks: list[TextCheck]
    change: str
    agency: str = ""
    """Away from its request, what stands for the officer who wrote it."""
    answers: tuple[Answers, ...] = ()
    is_taken_back: bool = False

    @property
    def text(self) -> str:
        """What the marks of its checks point into."""
        return typed_text(self.kind.fields, self.values)

    @property
    def every_answer(self) -> list[Card]:
        """Its answers of all kinds."""
        return [card for one in self.answers for card in one.cards]


def cards_of(kind: Kind, at: Recording, target: Target, also: Kind | None = None) -> list[Card]:
    """The records of a kind with their answers, among them those of the kind ``also``.

    An agency reads the checked answers to what it wrote on its own request.
    """
    cards = _cards(kind, at, target)
    for child in kind.children:
        to_agency = kind.of_request and child.audiences
        if not (child is also or to_agency or may(child.reads, target)):
            continue
        found, form = _cards(child, at, target), _form(child, at, target)
        hidden = {one.about for one in _hidden(child, at)}
        for number, card in enumerate(cards):
            key = card.record.id
            own = [one for one in found if one.record.about == key]
            link = f"{form}?{TO.name}={key}#form" if form and card.record.holds else ""
            answers = Answers(child, own, link, key in hidden)
            cards[number] = replace(card, answers=(*card.answers, answers))
    return cards


def held_back(kind: Kind, at: Recording) -> int:
    """How many records who asks cannot read until their check has passed."""
    return len(_hidden(kind, at))


def _hidden(kind: Kind, at: Recording) -> list[CaseRecord]:
    standing = [one for one in within_reach(kind, at) if one.holds] if kind.audiences else []
    seen = {one.id for one in readable(kind, standing, at)}
    return [one for one in standing if one.id not in seen]


def _form(kind: Kind, at: Recording, target: Target) -> str:
    if not may(kind.writes, target) or (kind.of_request and not at.request):
        return ""
    if kind.barred and kind.barred(at):
        return ""
    return (f"/requests/{at.request}/" if kind.of_request else f"/cases/{at.case}/") + kind.name


def _cards(kind: Kind, at: Recording, target: Target) -> list[Card]:
    records = records_at(kind, at)
    if not records:
        return []
    asked, form = kind.asks(at) if kind.asks else kind.fields, _form(kind, at, target)
    ids = tuple(record.id for record, _ in records if record.holds)
    checks = [one for one in at.uow.find(TextCheck, record=ids) if not one.clear]
    is_any_void = len(ids) < len(records)
    taken_back = list_taken_back(at.case, at.uow) if is_any_void else set()
    cards = []
    for record, values in records:
        own = record.recorded_by == at.by
        changes = form and record.holds and (own or (at.manages and not kind.of_request))
        files = {
            one.name: _file(values[one.name], at)
            for one in asked
            if one.type is FieldType.FILE and values.get(one.name)
        }
        listed = kind.many or kind.answers or kind.changeable
        change = f"{form}?change={record.id}#form" if changes and listed else ""
        told = [one for one in checks if one.record == record.id and (own or at.reads_unchecked)]
        found = {name: one for name, one in files.items() if one}
        card = Card(kind, record, asked, values, found, told, change, _agency(kind, record, at))
        cards.append(replace(card, is_taken_back=record.id in taken_back))
    return cards


def _agency(kind: Kind, record: CaseRecord, at: Recording) -> str:
    if at.request or not kind.of_request or sides([record], at.uow) != [AGENCY]:
        return ""
    request = at.uow.get(CaseRecord, record.about).about if kind.answers else record.about
    asked = at.uow.find(AgencyRequest, id=request)
    if not asked:
        return "An agency"
    agency = at.uow.get(Agency, asked[0].agency)
    return agency.name if at.reads_unchecked else sender_of(agency.kind.value)


def _file(document: str, at: Recording) -> Shown | None:
    sent = sent_as(document, at.uow)
    if sent is None:
        return None
    if sent.stands and sent.stage is WorkStage.PROVED:
        return Shown(sent, "Approved", "green", "It is redacted and approved.")
    if sent.document and sent.document.state is DocumentState.REPLACED:
        return Shown(sent, "Replaced", "grey", "There is a later version.")
    return shown(sent, at.uow, "its readers")
