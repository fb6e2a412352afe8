"""An officer says that two labels are one person, that one is two people, or that it is nobody.

Editions that would then read otherwise are withdrawn and wait for the approver; the rest stay.
"""

import hashlib
from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass

from services.redaction.domain.names import person_labels
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.names.strangers import Stranger
from services.redaction.domain.records import (
    CaseRegister,
    Edition,
    Proposal,
    ProposalState,
)
from services.redaction.domain.register.entries import Register
from services.redaction.handlers.deciding.marks.proposals import in_open_reviews
from services.redaction.handlers.deciding.marks.term_decisions import Deciding
from services.redaction.handlers.deciding.names.label_changes import (
    LabelChange,
    LabelsAhead,
    put_in_force,
    run_reading_ahead,
)
from services.redaction.handlers.deciding.names.strangers import stranger_of
from services.redaction.handlers.documents.dry_run import start_dry_run
from services.redaction.handlers.documents.labels import open_labels
from services.redaction.handlers.documents.register.stored_register import open_register
from services.redaction.handlers.rules.case_table.case_terms import load_terms
from services.redaction.handlers.rules.copies.closing import Closings
from services.redaction.handlers.rules.reconciling import reconcile_change
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, LogEntry, Vault

CHANGES = ("join", "part", "dismiss", "restore")
_DISMISSED = "label-dismissed"


@dataclass(frozen=True, slots=True)
class Relabelling:
    """One change to the labels of a case: whom it is about, its kind on the log, and the change."""

    of: Stranger
    kind: str
    apply: Callable[[Labeller], object]


def said(
    found: Sequence[Stranger], stranger: str, change: str, into: str, names: Sequence[str]
) -> Relabelling:
    """One of the ``CHANGES`` to the stranger with this id.

    Raises Invalid ``stranger-missing``, ``labels-into`` or ``labels-names``.
    """
    one = stranger_of(found, stranger)
    if change == "join":
        return _joining(one, next((other for other in found if other.id == into), one))
    if change == "part":
        return _parting(one, names)
    dismissed = change == "dismiss"
    return Relabelling(
        one,
        _DISMISSED if dismissed else "label-restored",
        lambda known: person_labels.set_dismissed(known, one.label, dismissed=dismissed),
    )


def _joining(one: Stranger, into: Stranger) -> Relabelling:
    if one is into:
        raise Invalid("labels-into", "Choose who they are")

    def apply(labeller: Labeller) -> None:
        if person_labels.in_use(labeller, into.label) != into.label:
            raise Conflict(
                "labels-changed", "Somebody has just changed these labels. Check them again."
            )
        person_labels.join(labeller, one.label, into.label)

    return Relabelling(one, "labels-joined", apply)


def _parting(one: Stranger, names: Sequence[str]) -> Relabelling:
    going = {form for name, form in one.forms if name in names}
    if not going or not set(names) <= set(one.names) or going == {form for _, form in one.forms}:
        raise Invalid("labels-names", "Choose the names that are somebody else's, but not all")
    return Relabelling(
        one, "labels-parted", lambda known: person_labels.part(known, one.label, going, "Person")
    )


def would_withdraw(
    case: str, change: Relabelling, *, person: str, uow: UnitOfWork, vault: Vault
) -> list[Edition]:
    """Return the editions that the change would withdraw, by making it in a dry run."""
    with start_dry_run(case, uow, vault, Actor(person, "register-change")) as dry:
        relabel(case, change, person=person, uow=dry.uow, vault=dry.vault, clock=dry.clock)
        return dry.list_closed()


def commit_relabelling(
    case: str,
    change: Relabelling,
    *,
    person: str,
    units: UnitOfWorkFactory,
    vault: Vault,
    clock: Clock,
    shown_copies: str | None = None,
) -> list[Edition]:
    """Do ``relabel`` in a transaction of its own, and its long reading outside the write lock."""

    def transaction(ahead: LabelsAhead) -> list[Edition]:
        with units() as uow:
            withdrawn = relabel(
                case,
                change,
                person=person,
                uow=uow,
                vault=vault,
                clock=clock,
                ahead=ahead,
                shown_copies=shown_copies,
            )
            uow.commit()
        return withdrawn

    return run_reading_ahead(transaction, units, vault)


def relabel(
    case: str,
    change: Relabelling,
    *,
    person: str,
    uow: UnitOfWork,
    vault: Vault,
    clock: Clock,
    ahead: LabelsAhead | None = None,
    shown_copies: str | None = None,
) -> list[Edition]:
    """Make the change and answer the editions that it withdrew.

    Of what is not a person, the mentions that nobody has decided are kept once that is agreed.
    With ``shown_copies``, even if empty, raises WouldWithdraw in place of withdrawing any other.
    """
    record = uow.get(CaseRegister, case)
    closings = Closings(case, uow)
    register = open_register(record, vault, Actor(person, "register-change")).register
    labels = _apply_change(change, open_labels(record, vault), register)
    save_labels(record, labels, change.of.documents, uow, vault, ahead)
    if change.kind == _DISMISSED:
        mentions = set(change.of.proposals)
        waiting = uow.find(Proposal, document=change.of.documents, state=ProposalState.OPEN)
        undecided = in_open_reviews((one for one in waiting if one.id in mentions), case, uow)
        loaded = load_terms(case, uow, vault, document=change.of.documents)
        terms = {term for one in undecided if (term := loaded.terms.find(one))}
        Deciding(new_id("change"), person, clock.now(), uow).record(loaded, terms, take_out=False)
    reconcile_change(case, change.of.documents, uow, vault, clock.now())
    if shown_copies is not None:
        closings.refuse_any(shown_copies)
    outdated = uow.find(Edition, id=closings.list_ids(), order_by="approved_at")
    facts: dict[str, str | int] = {"by": person, "person": change.of.id, "withdrawn": len(outdated)}
    log_relabelling(record, change.kind, facts, vault)
    return outdated


def save_labels(
    record: CaseRegister,
    labels: Labeller,
    documents: tuple[str, ...],
    uow: UnitOfWork,
    vault: Vault,
    ahead: LabelsAhead | None = None,
) -> None:
    """Put changed labels in force for these documents, which withdraws the copies with old ones."""

    def find_affected(among: Collection[str], _uow: UnitOfWork) -> set[str]:
        return set(documents).intersection(among)

    put_in_force(LabelChange(record, labels, find_affected), uow, vault, ahead)


def log_relabelling(
    record: CaseRegister, kind: str, facts: dict[str, str | int], vault: Vault
) -> None:
    """Put a change of labels on the log; a repeated attempt makes no second entry."""
    digest = hashlib.sha256(repr(facts).encode()).hexdigest()[:16]
    vault.log(LogEntry(f"{record.id}.{record.revision}.{kind}.{digest}", kind, record.id, facts))


def _apply_change(change: Relabelling, before: Labeller, register: Register) -> Labeller:
    after = Labeller(before.assigned)
    after.avoid(entry.label for entry in register.entries)
    change.apply(after)
    return after
