"""The end of every change that a person makes on a page or in the table."""

from collections.abc import Collection
from datetime import datetime
from itertools import starmap

from services.redaction.domain.marks.term_records import TermConfirmation, TermDecision
from services.redaction.handlers.deciding.undo_log import UndoLog
from services.redaction.handlers.documents.case_files import list_undecided
from services.redaction.handlers.rules.case_table.word_rules import load_decisions
from services.redaction.handlers.rules.reconciling import reconcile_change
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault


def finish_change(
    case: str,
    log: UndoLog,
    at: datetime,
    uow: UnitOfWork,
    vault: Vault,
    also: Collection[str] | None = (),
) -> int:
    """Reconcile what a change touched, and the documents ``also``; answers how many marks followed.

    Hiding more reaches the documents that are still open. Any other decision may reach them all.
    """
    decided, now = log.list_written(TermDecision), load_decisions(case, uow)
    said = [(before or after).id for before, after in log.list_written(TermConfirmation)]
    of_keep = any(key in now.made and not now.made[key].take_out for key in said)
    if also is None or of_keep or not all(starmap(_hides_more, decided)):
        documents = None
    elif not (documents := log.list_documents().union(also)) and not decided and not said:
        return 0
    elif decided:
        documents |= list_undecided(case, uow)
    followed = reconcile_change(case, documents, log.watch_rules(case), vault, at)
    return len({mark.id for mark in followed})


def _hides_more(before: TermDecision | None, after: TermDecision | None) -> bool:
    if after is None or not after.take_out:
        return False
    return before is None or (before.take_out and before.binds_since in {None, after.binds_since})
