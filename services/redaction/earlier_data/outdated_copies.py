"""After an upgrade: holds each case to today's rules, and withdraws the copies that break them."""

from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from itertools import chain

from services.redaction.domain.marks.workbench_records import PageCopy
from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.records import (
    UNDER_REVIEW,
    CaseRegister,
    Edition,
    Item,
    Review,
    ReviewState,
)
from services.redaction.domain.repeats.repeated_pages import find_stretches, list_moved
from services.redaction.domain.withholding.secret_records import SecretSearch
from services.redaction.domain.withholding.withheld import Passage, list_unnamed
from services.redaction.handlers.documents.case_files import list_files, pass_over
from services.redaction.handlers.documents.copies.withdrawals import (
    LIVE,
)
from services.redaction.handlers.documents.papers.own_papers import (
    list_altered_papers,
    reopen_unchosen,
)
from services.redaction.handlers.documents.register.stored_register import open_register, own_part
from services.redaction.handlers.reading.repeats.repeated_pages import OpenWords
from services.redaction.handlers.reading.versions.ended_versions import supersede
from services.redaction.handlers.rules.copies.closing import Closings, list_copies, name_copies
from services.redaction.handlers.rules.copies.records import list_unrecorded, record_older_copies
from services.redaction.handlers.rules.names.search import index_file
from services.redaction.handlers.rules.reconciling import reconcile_change
from services.redaction.handlers.rules.repeats.checked_pages import reopen_unseen
from shared.domain.errors import LockgateError
from shared.ports.retry import commit_with_retry
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, Vault
from shared.sealed.sealed_text import ignore_destroyed_key

_CHECKER = Actor("redaction", "check-copies")


def check_older_cases(units: UnitOfWorkFactory, vault: Vault) -> None:
    """Hold each case of an earlier release to today's rules, once.

    What those releases did not record is recorded, and each copy that may not be open is withdrawn.
    A case that fails is tried again at the next call, and its error raised after all the others.
    """
    with units() as uow:
        older = {record.id: record for record in _list_older(uow)}
        with_copies = {case for (case,) in uow.tally(Edition, ("case",), state=LIVE)}
    failures = []
    for case in sorted(with_copies | older.keys()):
        try:
            _record_copies(case, units, vault)
            if case in older:
                _check_case(older[case], units, vault)
        except LockgateError as error:
            failures.append(error)
    if failures:
        raise failures[0]


def _record_copies(case: str, units: UnitOfWorkFactory, vault: Vault) -> None:
    """Record what an earlier release's copies hide, a document at a time so that nobody waits."""
    uow = units()
    unrecorded = commit_with_retry(partial(list_unrecorded, case, uow), uow)
    for document in sorted({edition.document for edition in unrecorded}):
        commit_with_retry(partial(record_older_copies, case, uow, vault, document), uow)


def list_copies_to_close(units: UnitOfWorkFactory, vault: Vault) -> Iterator[tuple[str, str]]:
    """The reference of each older case with the copies that its decisions close; none is closed."""
    with units() as uow:
        cases = _list_older(uow)
    for record in cases:
        with ignore_destroyed_key(), units() as uow:  # never committed
            closings = Closings(record.id, uow)
            record_older_copies(record.id, uow, vault)
            for item in list_files(record.id, uow):
                _renew_file(item, uow, vault)
            reconcile_change(record.id, None, uow, vault, record.changed_at)
            if closed := closings.list_ids():
                yield record.reference, name_copies(list_copies(record.id, closed, uow))


def _list_older(uow: UnitOfWork) -> list[CaseRegister]:
    states = uow.tally(CaseRegister, ("id", "copies_checked", "rules_checked"))
    return uow.find(CaseRegister, id=[key for key, *checked in states if not all(checked)])


def _renew_file(item: Item, uow: UnitOfWork, vault: Vault) -> None:
    """Give it today's index, and have it searched again for what goes with withheld passages."""
    with pass_over(item):
        index_file(item, uow, vault)
        for search in uow.find(SecretSearch, id=item.id):
            uow.save(replace(search, origins=()))


def _check_case(record: CaseRegister, units: UnitOfWorkFactory, vault: Vault) -> None:
    def finish() -> None:
        reconcile_change(case, None, uow, vault, record.changed_at)
        if altered := list_altered_papers(case, uow):
            uow.emit("papers.altered", case=case, aggregate=case, body={"papers": len(altered)})
        for review in uow.find(Review, case=case, agency=PARTNERSHIP, state=ReviewState.PROPOSED):
            if review not in altered:
                reopen_unchosen(review, uow)
        uow.save(replace(uow.get(CaseRegister, case), copies_checked=True, rules_checked=True))

    case, uow = record.id, units()
    if not record.copies_checked:
        commit_with_retry(partial(_close_replaced, case, uow), uow)
        with ignore_destroyed_key():
            _record_relatives(case, units, vault)
            _record_stretches(case, units, vault)
    for item in commit_with_retry(partial(list_files, case, uow), uow):
        commit_with_retry(partial(_renew_file, item, uow, vault), uow)
    commit_with_retry(finish, uow)


def _close_replaced(case: str, uow: UnitOfWork) -> None:
    replaced = tuple(key for (key,) in uow.tally(Review, ("replaces",), case=case) if key)
    for review in uow.find(Review, id=replaced) if replaced else ():
        supersede(review, uow)


def _record_relatives(case: str, units: UnitOfWorkFactory, vault: Vault) -> None:
    """A passage of an earlier release stays open to the grown-up relatives on today's register.

    If that changed since the passage was withheld, only to those for whom something was approved.
    """
    with units() as uow:
        record = uow.get(CaseRegister, case)
    register = own_part(record, open_register(record, vault, _CHECKER).register)
    with units() as uow:
        uow.save(replace(record, relatives=register.relatives))  # stale if it changed meanwhile
        approved = uow.tally(Edition, ("audience",), case=case)
        for old in (one for one in uow.find(Passage, case=case) if one.shown_to is None):
            unchanged = record.changed_at <= old.withheld_at
            known = [one for one in register.relatives if unchanged or (one,) in approved]
            uow.save(replace(old, shown_to=list_unnamed(old.audiences, known)))
        uow.commit()


def _record_stretches(case: str, units: UnitOfWorkFactory, vault: Vault) -> None:
    with units() as uow:
        live = tuple(key for (key,) in uow.tally(Review, ("id",), case=case, state=UNDER_REVIEW))
        pairs = uow.tally(
            PageCopy, ("item", "source_item"), document=live, source_document=live, same=True
        )
        items = {one.id: one for one in uow.find(Item, case=case)}
    for key, source_key in sorted(pairs):
        words = OpenWords(vault)
        own, source = words.open(items[key]), words.open(items[source_key])
        if not own or not source:
            continue
        with units() as uow:
            where = {"document": items[key].document, "item": key, "source_item": source_key}
            spared = []
            for copy in uow.find(PageCopy, same=True, **where):
                runs = copy.list_runs()
                if moved := tuple(chain.from_iterable(list_moved(own, source, runs))):
                    # Release 0.3.0 compared words without their columns.
                    uow.save(replace(copy, same=False, differences=moved, checked_by=""))
                    spared += [copy] if copy.checked_by else []
                else:
                    uow.save(replace(copy, stretches=find_stretches(own, source, runs)))
            reopen_unseen(case, spared, uow)
            uow.commit()
