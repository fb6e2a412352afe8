"""Lists the withheld passages that a paper must not retell, and notes who read it for them."""

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, replace

from services.redaction.domain.case_table.terms import derive_id
from services.redaction.domain.papers.records import SecretsReading
from services.redaction.domain.records import Review
from services.redaction.domain.withholding.secret_records import Secret
from services.redaction.domain.withholding.withheld import LEFT_OUT
from services.redaction.handlers.deciding.withholding.lifting import CasePassage, list_case_passages
from services.redaction.handlers.documents.transactions import join_transaction
from services.redaction.handlers.rules.case_rules import CaseRules
from services.redaction.handlers.rules.withholding.secret_origins import list_withheld
from shared.domain.copies.audience import Audience
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault


@dataclass(frozen=True, slots=True)
class PaperSecret:
    """A passage that is withheld from some ``readers`` of a paper."""

    secret: Secret
    readers: Sequence[Audience]
    passage: CasePassage | None
    """Where its words are. None if the person who checks the paper may not open them."""


def list_paper_secrets(
    review: Review,
    readers: Sequence[Audience],
    may_open_case: Callable[[str], bool],
    uow: UnitOfWork,
    vault: Vault,
) -> list[PaperSecret]:
    """Return what the case and its linked cases withhold from any of the readers, oldest first.

    What was merely left out of a relative's copy is no secret, and is not among them.
    """
    secrets = [secret for secret in list_withheld(review.case, uow) if secret.reason != LEFT_OUT]
    open_passages = {}
    for case in filter(may_open_case, {secret.case for secret in secrets}):
        for passage in list_case_passages(case, uow, vault):
            if _can_be_shown(passage):
                open_passages[passage.secret.id] = passage

    rules = CaseRules(review.case, join_transaction(uow), vault)
    listed = []
    for secret in sorted(secrets, key=lambda secret: (secret.added_at, secret.id)):
        concerned = [reader for reader in readers if rules.is_withheld_from(secret, reader)]
        if concerned:
            listed.append(PaperSecret(secret, concerned, open_passages.get(secret.id)))
    return listed


def _can_be_shown(passage: CasePassage) -> bool:
    if passage.is_wrong_childs or passage.is_held:
        return False
    # A whole file is shown by its title, which outlasts the file.
    return passage.origin.takes_file or not passage.is_destroyed


def list_unread(
    review: Review, secrets: Sequence[PaperSecret], person: str, uow: UnitOfWork
) -> set[str]:
    """Return the ids of the secrets that a second reader has yet to read this draft for.

    She is not asked about one that she cannot open, or that she withheld in this very paper.
    """
    readings = uow.find(SecretsReading, id=_name_reading(review))
    read = set(readings[0].secrets) if readings else set()
    unread = set()
    for listed in secrets:
        is_her_own = (listed.secret.added_by, listed.secret.document) == (person, review.id)
        if listed.passage and not is_her_own:
            unread.add(listed.secret.id)
    return unread - read


def note_reading(
    review: Review, secrets: Collection[str], *, person: str, uow: UnitOfWork, clock: Clock
) -> None:
    """Record that a second reader has read this draft for these secrets too."""
    reading = SecretsReading(
        id=_name_reading(review),
        case=review.case,
        document=review.id,
        secrets=tuple(sorted(secrets)),
        read_by=person,
        read_at=clock.now(),
    )
    earlier = uow.find(SecretsReading, id=reading.id)
    if not earlier:
        uow.add(reading)
        return
    every = tuple(sorted({*secrets, *earlier[0].secrets}))
    uow.save(replace(reading, secrets=every, revision=earlier[0].revision))


def _name_reading(review: Review) -> str:
    return derive_id(review.id, review.version)
