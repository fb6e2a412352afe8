"""Ends a withheld passage for the whole case. An officer asks, and a second reader agrees.

Where its document can still be worked on, she asks by stopping the withholding there, and the
second reader agrees by approving a copy that shows it. Otherwise both use the case's list.
"""

from collections import defaultdict
from collections.abc import Collection
from dataclasses import dataclass, replace

from services.redaction.domain.closed_items import ClosedItem
from services.redaction.domain.records import Item
from services.redaction.domain.withholding.secret_records import LiftRequest, Secret
from services.redaction.domain.withholding.withheld import LiftedPassage, Passage
from services.redaction.handlers.documents.case_files import is_source, list_files
from services.redaction.handlers.documents.wrong_child import (
    list_twin_items,
    list_wrong_child_items,
)
from services.redaction.handlers.rules.case_table.taken_words import find_index_key
from services.redaction.handlers.rules.reconciling import compare_copies, reconcile_change
from services.redaction.handlers.rules.withholding.secret_origins import list_withheld
from shared.domain.errors import Conflict, Refused
from shared.domain.ids import new_id
from shared.domain.wrong_child import FileAccess
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry, Vault

_FILE_IS_HELD = (
    "You cannot stop withholding this while its file is held. The case's manager must first close "
    "or release the file."
)
_FILE_IS_CLOSED = (
    "You cannot stop withholding this here, because its file is about the wrong child. Ask in the "
    "list of this case's withheld passages."
)


@dataclass(frozen=True, slots=True)
class CasePassage:
    """A passage that a case withholds. ``origin`` is the place of its words, in ``item``.

    ``is_in_document`` says that an officer can stop withholding it in its document.
    """

    secret: Secret
    origin: Passage
    item: Item
    is_in_document: bool
    is_destroyed: bool
    is_wrong_childs: bool
    is_held: bool
    asked_by: str

    @property
    def waits_for_manager(self) -> bool:
        """Whether it cannot be ended yet, because nobody may read it until its file is released."""
        return self.is_held and not self.is_destroyed


def list_case_passages(case: str, uow: UnitOfWork, vault: Vault) -> list[CasePassage]:
    """Return the passages of the case itself, the oldest first."""
    secrets = [secret for secret in list_withheld(case, uow) if secret.case == case]
    if not secrets:
        return []
    standing = [row for row in uow.find(Passage, case=case, repeat=False) if not row.ended]
    origins = {row.id: row for row in (*standing, *uow.find(LiftedPassage, case=case))}
    items = {item.id: item for item in uow.find(Item, case=case)}
    destroyed = set()
    if not find_index_key(case, uow, vault):
        destroyed = {item.id for item in items.values() if is_source(item)}
    wrong_childs = list_wrong_child_items(case, uow)
    held = list_twin_items(case, uow) - wrong_childs
    workable = {item.id for item in list_files(case, uow)} - destroyed - wrong_childs
    in_documents = {row.secret_id for row in standing if row.item in workable and not row.lost}
    askers = {request.id: request.asked_by for request in uow.find(LiftRequest, case=case)}

    passages = []
    for secret in sorted(secrets, key=lambda secret: (secret.added_at, secret.id)):
        origin = origins[secret.origin]
        passage = CasePassage(
            secret=secret,
            origin=origin,
            item=items[origin.item],
            is_in_document=secret.id in in_documents,
            is_destroyed=origin.item in destroyed,
            is_wrong_childs=origin.item in wrong_childs,
            is_held=origin.item in held,
            asked_by=askers.get(secret.id, ""),
        )
        passages.append(passage)
    return passages


def ask_to_lift(case: str, secret_id: str, *, person: str, uow: UnitOfWork, vault: Vault) -> None:
    """Record that an officer wants a passage lifted. It stays withheld until somebody agrees.

    Raises Conflict ``passage-changed`` or ``passage-closed``.
    """
    _refuse_if_held(_find_liftable(case, secret_id, uow, vault))
    note_request(case, secret_id, person, uow)
    _log("passage-lift-asked", case, secret_id, person, vault)


def refuse_lifting(
    case: str, secret_id: str, *, person: str, uow: UnitOfWork, vault: Vault
) -> None:
    """Drop the request to lift a passage. Raises Conflict ``passage-changed``."""
    _require_request(case, secret_id, uow, vault)
    uow.remove(LiftRequest, secret_id)
    _log("passage-lift-refused", case, secret_id, person, vault)


def agree_to_lift(
    case: str, secret_id: str, *, person: str, uow: UnitOfWork, vault: Vault, clock: Clock
) -> None:
    """End a passage that somebody else asked to lift. Copies show it once approved again.

    Raises Conflict ``passage-changed`` or ``passage-closed``; Refused ``own-work`` for whoever
    asked.
    """
    _refuse_if_held(_require_request(case, secret_id, uow, vault))
    _require_second_person(secret_id, person, uow)
    for stopped in uow.find(LiftedPassage, case=case):
        if stopped.secret_id == secret_id:
            uow.remove(LiftedPassage, stopped.id)
    _mark_ended(secret_id, list_versions(case, secret_id, uow), uow)
    reconcile_change(case, (), uow, vault, clock.now())
    _log("passage-lifted", case, secret_id, person, vault)


def end_stopped_passages(case: str, shown: Collection[str], person: str, uow: UnitOfWork) -> None:
    """End the passages that an officer stopped withholding, among the secrets that are ``shown``.

    ``person`` is approving a copy that shows them. Raises Refused ``own-work`` if she stopped one.
    """
    if not shown:
        return
    ending = defaultdict(list)
    for stopped in uow.find(LiftedPassage, case=case):
        if stopped.secret_id in shown:
            ending[stopped.secret_id].append(stopped)
    for secret_id, places in ending.items():
        _require_second_person(secret_id, person, uow)
        for stopped in places:
            uow.remove(LiftedPassage, stopped.id)
            end_earlier_versions(stopped, uow)
    if ending:
        compare_copies(case, (), uow)


def end_earlier_versions(removed: Passage, uow: UnitOfWork) -> None:
    """End the secret of a passage that was removed, unless its document has it in another place."""
    versions = list_versions(removed.case, removed.secret_id, uow)
    for other in versions:
        if (other.document, other.version) == (removed.document, removed.version):
            return
    _mark_ended(removed.secret_id, versions, uow)


def list_versions(case: str, secret_id: str, uow: UnitOfWork) -> list[Passage]:
    """Return the passage that a person chose, and those carried from it to later versions."""
    carried = uow.find(Passage, case=case, secret=secret_id, repeat=False)
    return [*uow.find(Passage, id=secret_id, case=case), *carried]


def note_request(case: str, secret_id: str, person: str, uow: UnitOfWork) -> None:
    """Record who wants a passage lifted, so that the same person cannot agree to it."""
    uow.remove(LiftRequest, secret_id)
    uow.add(LiftRequest(secret_id, case, person))


def _mark_ended(secret_id: str, versions: Collection[Passage], uow: UnitOfWork) -> None:
    # The rows stay, because they say what the copies of those versions leave out.
    for passage in versions:
        uow.save(replace(passage, ended=True))
    uow.remove(LiftRequest, secret_id)


def _require_second_person(secret_id: str, person: str, uow: UnitOfWork) -> None:
    if uow.count(LiftRequest, id=secret_id, asked_by=person):
        raise Refused("own-work", "You asked to stop withholding this. Someone else must agree.")


def _find_liftable(case: str, secret_id: str, uow: UnitOfWork, vault: Vault) -> CasePassage:
    for passage in list_case_passages(case, uow, vault):
        if passage.secret.id == secret_id and not passage.is_in_document:
            return passage
    raise Conflict("passage-changed", "This passage has changed. Check the list again.")


def _require_request(case: str, secret_id: str, uow: UnitOfWork, vault: Vault) -> CasePassage:
    passage = _find_liftable(case, secret_id, uow, vault)
    if not passage.asked_by:
        raise Conflict("passage-changed", "Nobody has asked to stop withholding this passage.")
    return passage


def _refuse_if_held(passage: CasePassage) -> None:
    if passage.waits_for_manager:
        raise Conflict("passage-closed", _FILE_IS_HELD)


def explain_unreadable(passage: Passage, uow: UnitOfWork) -> str:
    """Return why nobody may stop withholding a passage in its document, if she cannot open it.

    A file that is closed for good never comes back, so it does not bind the rest of a document
    that is withheld whole.
    """
    twins = uow.find(ClosedItem, document=passage.document)
    if not passage.whole:
        twins = [twin for twin in twins if twin.id == passage.item]
    if any(twin.access is FileAccess.HELD for twin in twins):
        return _FILE_IS_HELD
    return _FILE_IS_CLOSED if twins and not passage.whole else ""


def require_readable(passage: Passage, uow: UnitOfWork) -> None:
    """Raise Conflict ``passage-closed`` if a passage is in a file that nobody may open."""
    if refusal := explain_unreadable(passage, uow):
        raise Conflict("passage-closed", refusal)


def require_none_held(passages: Collection[Passage], uow: UnitOfWork) -> None:
    """Raise Conflict ``passage-closed`` if any of these passages is in a file that is held."""
    if any(explain_unreadable(passage, uow) == _FILE_IS_HELD for passage in passages):
        raise Conflict("passage-closed", _FILE_IS_HELD)


def _log(kind: str, case: str, secret_id: str, person: str, vault: Vault) -> None:
    vault.log(LogEntry(new_id("lifting"), kind, case, {"actor": person, "passage": secret_id}))
