"""Earlier ways to apply a case's rules. They forward to ``handlers.rules``."""

from collections.abc import Callable, Collection, Sequence
from contextlib import nullcontext, suppress
from datetime import datetime
from functools import partial
from typing import Any

from services.redaction.domain.case_table.rows import Row
from services.redaction.domain.case_table.terms import derive_id
from services.redaction.domain.records import Proposal, ProposalState, Review
from services.redaction.domain.spans import Category
from services.redaction.domain.withholding.secret_records import (
    Match,
    Secret,
    SecretKind,
    SecretPlace,
)
from services.redaction.engine.case_table.taken_words import TakenWords
from services.redaction.handlers.documents.case_files import list_documents, open_text
from services.redaction.handlers.rules.case_table.case_terms import CaseTerms
from services.redaction.handlers.rules.case_table.word_rules import load_decisions
from services.redaction.handlers.rules.catching_up import catch_up, catch_up_passages, open_rules
from services.redaction.handlers.rules.reconciling import (
    ask_worker,
    catch_up_documents,
    compare_copies,
    reconcile_change,
)
from services.redaction.handlers.rules.role_changes import (
    list_confirmed_rows,
    list_hidden_people,
    store_roles_digest,
)
from services.redaction.handlers.rules.withholding.case_secrets import (
    EVERYBODY,
    name_words,
    store_wordings,
)
from services.redaction.handlers.rules.withholding.secret_origins import list_withheld
from shared.contracts.envelope import Event
from shared.domain.copies.audience import Audience
from shared.domain.errors import Corrupt
from shared.ports.clock import Clock
from shared.ports.retry import commit_with_retry
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.sealed.sealed_text import ignore_destroyed_key


def reconcile_case(
    case: str,
    documents: Collection[str] | None,
    uow: UnitOfWork,
    vault: Vault | None = None,
    at: datetime | None = None,
    *,
    announce: bool = True,
) -> list[Proposal]:
    """Call whichever of ``reconciling``'s entries these arguments stand for."""
    if vault and at:
        reconcile = reconcile_change if announce else catch_up_documents
        return reconcile(case, documents, uow, vault, at)
    named = list_documents(case, uow) if documents is None else documents
    compare_copies(case, named, uow, vault)
    if announce:
        ask_worker(case, named, uow)
    return []


def note_roles(case: str, rows: Sequence[Row], uow: UnitOfWork) -> None:
    """Announce the roles if, by all ``rows`` of the case's table, they are not as last seen."""
    confirmed = list_confirmed_rows(rows)
    roles = sorted(
        (row.label, row.sealed_role, (row.confirmation and row.confirmation.entry_role) or "")
        for row in confirmed
    )
    typed = any(row.sealed_role for row in confirmed)
    names = sorted(term.id for row in list_hidden_people(rows) if typed for term in row.terms)
    digest = derive_id(roles, names) if roles else ""
    store_roles_digest(case, digest, uow)


def has_decisions(case: str, uow: UnitOfWork) -> bool:
    """Whether anything was decided or confirmed for a whole case."""
    decisions = load_decisions(case, uow)
    return bool(decisions.made or decisions.said)


def follow_decisions(
    case: str, at: datetime, uow: UnitOfWork, vault: Vault, known: CaseTerms | None = None
) -> int:
    """Reconcile the documents that are ``known``, or all; answers how many marks changed."""
    documents = {review.id for review, _ in known.files.values()} if known else None
    return len(reconcile_case(case, documents, uow, vault, at))


def follow_if_undecided(
    case: str, units: UnitOfWorkFactory, vault: Vault, clock: Clock, **where: Any
) -> None:
    """The same in a transaction of its own, if any mark is open ``where``."""

    def follow() -> None:
        if uow.count(Proposal, case=case, state=ProposalState.OPEN, **where):
            follow_decisions(case, clock.now(), uow, vault)

    commit_with_retry(follow, uow := units())


def withdraw_showing_more(case: str, documents: Collection[str] | None, uow: UnitOfWork) -> None:
    """Withdraw the copies that show what was since taken out of ``documents``, or of any."""
    reconcile_case(case, documents, uow)


def announce_reopened(review: Review, uow: UnitOfWork) -> None:
    """Have the names proposed that were found while a document was not open."""
    reconcile_case(review.case, [review.id], uow)


def spread_and_follow(
    case: str, at: datetime, units: UnitOfWorkFactory, vault: Vault, document: str = ""
) -> bool:
    """``catch_up``."""
    return catch_up(case, units, vault, at, document)


def spread_names(case: str, units: UnitOfWorkFactory, vault: Vault, document: str = "") -> bool:
    """``catch_up``."""
    return catch_up(case, units, vault, document=document)


def apply_secrets(
    case: str, units: UnitOfWorkFactory, vault: Vault, document: str = "", *, strict: bool = False
) -> None:
    """``catch_up``; with ``strict``, a damaged file raises Corrupt after all others are done."""
    with nullcontext() if strict else suppress(Corrupt):
        catch_up(case, units, vault, document=document)
        for item in () if document else catch_up_passages(case, units, vault):
            open_text(item, vault)


def on_names_changed(
    event: Event, _uow: UnitOfWork, *, units: UnitOfWorkFactory, vault: Vault, clock: Clock
) -> None:
    """``catch_up``."""
    catch_up(event.case, units, vault, clock.now())


def on_secrets_changed(
    event: Event, _uow: UnitOfWork, *, units: UnitOfWorkFactory, vault: Vault
) -> None:
    """``catch_up``."""
    apply_secrets(event.case, units, vault, strict=True)


def seal_wordings(case: str, units: UnitOfWorkFactory, vault: Vault) -> None:
    """``store_wordings`` in a transaction of its own."""
    open_rules(case, units, vault)
    commit_with_retry(partial(store_wordings, case, uow := units(), vault), uow)


def load_taken(case: str, units: UnitOfWorkFactory, vault: Vault) -> TakenWords:
    """The words to be proposed wherever they stand; none once the case's key is destroyed."""
    with ignore_destroyed_key():
        return open_rules(case, units, vault).words.taken
    return TakenWords((), b"")


def list_secrets(case: str, uow: UnitOfWork) -> list[Secret]:
    """A case's withheld passages, and one secret for each of its decisions that binds."""
    decisions = load_decisions(case, uow)
    words = [
        Secret(
            name_words(case, one.id), case, SecretKind.WORDS, one.id, "", EVERYBODY,
            str(Category.OTHER), one.decided_by, one.decided_at,
        )
        for one in filter(None, map(decisions.find_binding, decisions.made))
    ]  # fmt: skip
    return [*words, *list_withheld(case, uow)]


def find_in_typed_text(
    case: str, text: str, audience: Audience, *, units: UnitOfWorkFactory, vault: Vault
) -> list[SecretPlace]:
    """Where a text holds, or resembles, a secret that is kept from its reader."""
    return open_secret_finder(case, audience, units=units, vault=vault)(text)


def open_secret_finder(
    case: str, audience: Audience, *, units: UnitOfWorkFactory, vault: Vault
) -> Callable[[str], list[SecretPlace]]:
    """``find_in_typed_text`` for many texts, with the rules opened once."""
    rules = open_rules(case, units, vault)

    def find_places(text: str) -> list[SecretPlace]:
        words = {
            SecretPlace(span.start, span.end, Match.SAME if certain else Match.SIMILAR)
            for taken, span, certain in rules.find_words(text, audience)
            if taken.binds_since
        }
        return sorted(words.union(place for _, place in rules.find_passages(text, audience)))

    return find_places
