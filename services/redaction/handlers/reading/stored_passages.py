"""What a destruction and a deletion do to the passages that a case has stored."""

from collections.abc import Collection
from dataclasses import replace

from services.redaction.domain.withholding.secret_records import (
    LiftRequest,
    SealedPassage,
)
from services.redaction.domain.withholding.withheld import LiftedPassage, Passage
from services.redaction.handlers.documents.wrong_child import list_wrong_child_items
from services.redaction.handlers.rules.withholding.case_secrets import store_wordings
from services.redaction.handlers.rules.withholding.secret_origins import find_origins
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault


def forget_wordings(case: str, uow: UnitOfWork, vault: Vault) -> None:
    """Leave only the hashes of the passages of a case whose source documents were destroyed."""
    store_wordings(case, uow, vault)
    for row in uow.find(SealedPassage, case=case):
        if row.wording:
            uow.save(replace(row, wording=b""))


def delete_passages(case: str, items: Collection[str], uow: UnitOfWork) -> None:
    """Delete the passages of a wrong child's files. Reconciling then removes their hashes.

    A passage that another file of the case has too stays withheld, and is sealed again from there.
    """
    if not items:
        return
    chosen = []
    for kind in (Passage, LiftedPassage):
        for passage in uow.find(kind, item=tuple(items)):
            uow.remove(kind, passage.id)
            if not (passage.repeat or passage.lost or passage.ended):
                chosen.append(passage)

    wrong_childs = list_wrong_child_items(case, uow)
    for passage in chosen:
        uow.remove(LiftRequest, passage.secret_id)
        _hand_over_to_repeat(passage, wrong_childs, uow)
        for row in uow.find(SealedPassage, id=passage.secret_id):
            if row.wording:  # Once the sources are destroyed, it could not be sealed again.
                uow.remove(SealedPassage, row.id)


def _hand_over_to_repeat(deleted: Passage, wrong_childs: Collection[str], uow: UnitOfWork) -> None:
    """Let a repeat take a deleted passage's place, so that no other document shows more."""
    others = uow.find(Passage, case=deleted.case, secret=deleted.secret_id, order_by="id")
    others += find_origins([deleted.secret_id], uow)
    elsewhere = [other for other in others if other.item not in wrong_childs and not other.lost]
    if elsewhere and all(other.repeat for other in elsewhere):
        successor = replace(
            elsewhere[0],
            repeat=False,
            implied=False,
            withheld_by=deleted.withheld_by,
            at_approval=deleted.at_approval,
        )
        uow.save(successor)
