"""Holds a case of 0.4.0 or earlier to today's rules, and withdraws the copies that break them."""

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
from services.redaction.earlier_data.decisions import adopt_older_decisions, has_older_decisions
from services.redaction.handlers.documents.case_files import list_documents, list_files, pass_over
from services.redaction.handlers.documents.papers.own_papers import (
    list_altered_papers,
    reopen_unchosen,
)
from services.redaction.handlers.documents.register.stored_register import open_register, own_part
from services.redaction.handlers.reading.repeats.repeated_pages import OpenWords
from services.redaction.handlers.reading.versions.ended_versions import supersede
from services.redaction.handlers.rules.copies.closing import (
    Closings,
    announce_closed,
)
from services.redaction.handlers.rules.names.search import index_file
from services.redaction.handlers.rules.reconciling import search_documents
from services.redaction.handlers.rules.repeats.checked_pages import reopen_unseen
from shared.ports.retry import commit_with_retry
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, Vault
from shared.sealed.sealed_text import ignore_destroyed_key

_CHECKER = Actor("redaction", "check-copies")


def has_older_rules(case: str, uow: UnitOfWork) -> bool:
    """Return whether a case has yet to be held to today's rules."""
    record = uow.get(CaseRegister, case)
    is_checked = record.copies_checked and record.rules_checked
    return not is_checked or has_older_decisions(case, uow)


def check_older_case(case: str, units: UnitOfWorkFactory, vault: Vault) -> None:
    """Record what those releases did not, and withdraw each copy that may not be open."""
    with units() as uow:
        if not has_older_rules(case, uow):
            return
        record = uow.get(CaseRegister, case)
    uow = units()
    if not record.copies_checked:
        commit_with_retry(partial(_close_replaced, case, uow), uow)
        with ignore_destroyed_key():
            _record_relatives(case, units, vault)
            _record_stretches(case, units, vault)
    for item in commit_with_retry(partial(list_files, case, uow), uow):
        commit_with_retry(partial(renew_file, item, uow, vault), uow)
    commit_with_retry(partial(_finish, case, uow, vault), uow)


def renew_file(item: Item, uow: UnitOfWork, vault: Vault) -> None:
    """Give it today's index, and have it searched again for what goes with withheld passages."""
    with pass_over(item):
        index_file(item, uow, vault)
        for search in uow.find(SecretSearch, id=item.id):
            uow.save(replace(search, origins=()))


def apply_todays_rules(case: str, uow: UnitOfWork, vault: Vault) -> tuple[str, ...]:
    """Convert the case's decisions and follow them. Return the editions that this withdraws."""
    closings = Closings(case, uow)
    with ignore_destroyed_key():
        if has_older_decisions(case, uow):
            adopt_older_decisions(case, uow, vault)
    changed_at = uow.get(CaseRegister, case).changed_at
    search_documents(case, list_documents(case, uow), uow, vault, changed_at)
    return closings.list_ids()


def _finish(case: str, uow: UnitOfWork, vault: Vault) -> None:
    if closed := apply_todays_rules(case, uow, vault):
        announce_closed(case, len(closed), uow)  # Nobody was warned, so the manager is told.
    if altered := list_altered_papers(case, uow):
        uow.emit("papers.altered", case=case, aggregate=case, body={"papers": len(altered)})
    for review in uow.find(Review, case=case, agency=PARTNERSHIP, state=ReviewState.PROPOSED):
        if review not in altered:
            reopen_unchosen(review, uow)
    uow.save(replace(uow.get(CaseRegister, case), copies_checked=True, rules_checked=True))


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
