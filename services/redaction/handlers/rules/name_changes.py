"""Takes a reviewer's names away, in the transaction that changes what they rest on.

The names go to storage in the list of roles. From the announcement of a change until it has the
new list, storage shows none.
"""

from collections.abc import Sequence
from dataclasses import replace

from services.redaction.domain.case_table.rows import Decisions
from services.redaction.domain.case_table.terms import derive_id
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.marks.term_records import TermDecision
from services.redaction.domain.recipients.case_reading import CaseReading
from services.redaction.domain.recipients.name_choices import NameChoice
from services.redaction.domain.records import UNDER_REVIEW, CaseRegister, Item, Proposal, Review
from services.redaction.domain.withholding.withheld import concerns
from services.redaction.handlers.rules.case_table.word_rules import load_decisions
from services.redaction.handlers.rules.role_changes import store_names_digest
from services.redaction.handlers.rules.withholding.secret_origins import list_withheld
from shared.contracts.envelope import Event
from shared.domain.access.policy import Role
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.ids import NATIONAL
from shared.ports.unit_of_work import UnitOfWork
from shared.service import Consumer
from shared.web.access.projection import MembershipFact

_REVIEWER = Audience(AudienceKind.REVIEWER)
_MARK_COLUMNS = ("item", "fingerprint", "category", "label", "entry", "detector", "state")


def list_reviewers(case: str, uow: UnitOfWork) -> dict[str, str]:
    """Return the person of each reviewer's membership, if the case may give names at all.

    A national review may not, nor may a case that is restricted to redacted copies.
    """
    if not uow.count(CaseReading, id=case, names=True):
        return {}
    records = uow.find(CaseRegister, id=case)
    if not records or records[0].reference.startswith(f"{NATIONAL}-"):
        return {}
    members = uow.find(
        MembershipFact, case=case, role=str(Role.REVIEWER), revoked=False, order_by="id"
    )
    return {member.id: member.person for member in members}


def list_hidden_from_all(decisions: Decisions) -> list[TermDecision]:
    """Return the decisions that were made with "Hide from everybody", and still hold."""
    return [
        decision
        for decision in decisions.made.values()
        if decision.from_all and decisions.find_hiding(decision.id)
    ]


def list_reviewers_secrets(case: str, uow: UnitOfWork) -> set[str]:
    """Return an id for each passage, document and term that is kept from the reviewer."""
    secrets = {secret.id for secret in list_withheld(case, uow) if concerns(secret, _REVIEWER)}
    for decision in list_hidden_from_all(load_decisions(case, uow)):
        # Words that are hidden a second time are a new secret.
        hidden_at = decision.binds_since.timestamp() if decision.binds_since else 0
        secrets.add(derive_id(decision.id, hidden_at))
    return secrets


def note_name_changes(case: str, uow: UnitOfWork) -> None:
    """End the choices and agreements that no longer hold, and announce any change to the names."""
    choices = uow.find(NameChoice, case=case, order_by="id")
    agreed = _end_lapsed(case, choices, uow) if choices else []
    store_names_digest(case, _digest_grounds(case, agreed, uow) if agreed else "", uow)


def announce_awaited(case: str, membership: str, uow: UnitOfWork) -> None:
    """Tell intake whether a reviewer's list waits for a second reader, and who cannot be it."""
    waiting = uow.find(NameChoice, case=case, membership=membership, agreed_by="")
    choosers = sorted({choice.chosen_by for choice in waiting})
    body = {"membership": membership, "by": choosers, "waits": bool(waiting)}
    uow.emit("names.awaited", case=case, aggregate=f"{membership}.names", body=body)


def _end_lapsed(case: str, choices: Sequence[NameChoice], uow: UnitOfWork) -> list[NameChoice]:
    """Return the choices that are still agreed.

    The end of an agreement is stored, so that undoing a new secret brings no name back.
    """
    reviewers = list_reviewers(case, uow)
    secrets = list_reviewers_secrets(case, uow)
    agreed, changed = [], set()
    for choice in choices:
        if choice.membership not in reviewers:
            uow.remove(NameChoice, choice.id)
            changed.add(choice.membership)
        elif choice.agreed_by and not secrets.issubset(choice.known_secrets):
            uow.save(replace(choice, agreed_by="", known_secrets=()))
            changed.add(choice.membership)
        elif choice.agreed_by:
            agreed.append(choice)
    for membership in sorted(changed):
        announce_awaited(case, membership, uow)
    return agreed


def _digest_grounds(case: str, agreed: Sequence[NameChoice], uow: UnitOfWork) -> str:
    """Return a hash of all that decides which of these choices find their name. It needs no key."""
    record = uow.get(CaseRegister, case)
    grounds: list[object] = [[choice.id for choice in agreed], record.version]
    if not all(choice.is_registered for choice in agreed):
        decisions = load_decisions(case, uow)
        documents = uow.tally(Review, ("id", "version"), case=case, state=UNDER_REVIEW)
        marks = uow.tally(Proposal, _MARK_COLUMNS, case=case, category=tuple(PEOPLE))
        grounds += [
            record.labels_version,
            sorted(documents),
            sorted(uow.tally(Item, ("id",), case=case, state="read")),
            sorted(marks),
            sorted((made.id, made.change) for made in decisions.made.values()),
            sorted((said.id, said.saw, said.agreed) for said in decisions.said.values()),
        ]
    return derive_id(grounds)


def follow_names(consumer: Consumer) -> Consumer:
    """Return the consumer of an event that may end a reviewer's names, noting that too."""

    def consume(event: Event, uow: UnitOfWork) -> None:
        consumer(event, uow)
        note_name_changes(event.case, uow)

    return consume
