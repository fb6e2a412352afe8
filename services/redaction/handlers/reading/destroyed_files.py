"""Forgets the hashes of destroyed files, and holds their surviving copies to the rules."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import partial

from services.redaction.cache import MINUTE, Cache
from services.redaction.detectors.base import detect
from services.redaction.detectors.registered.matcher import REGISTERED
from services.redaction.domain.case_table.terms import derive_id
from services.redaction.domain.closed_items import ClosedItem
from services.redaction.domain.copies.file_titles import FileTitle
from services.redaction.domain.detection.found_names import FileFindings
from services.redaction.domain.marks.decisions import fingerprint, is_unsure, matches_register
from services.redaction.domain.marks.term_records import FileTerms, TermIndex
from services.redaction.domain.marks.workbench_records import AppliedChange, PageCopy
from services.redaction.domain.names.labels import EARLIER
from services.redaction.domain.papers.records import Rewording
from services.redaction.domain.passages.selection_records import Selection
from services.redaction.domain.records import (
    CaseRegister,
    Edition,
    EditionState,
    Item,
    ItemPrint,
    Proposal,
    ProposalState,
    Review,
    RiskAnswer,
)
from services.redaction.domain.second_reading.records import PassageAnswer, SendBack
from services.redaction.domain.spans import Category
from services.redaction.domain.withholding.secret_records import Likeness
from services.redaction.engine.copies.kept_values import select_hidden
from services.redaction.handlers.documents.case_files import is_source, list_documents
from services.redaction.handlers.documents.copies.withdrawals import LIVE
from services.redaction.handlers.documents.dry_run import DryRun
from services.redaction.handlers.documents.labels import open_labels, with_labels
from services.redaction.handlers.documents.register.searching import announce_searched
from services.redaction.handlers.documents.register.stored_register import open_salt
from services.redaction.handlers.documents.reviews import edition_context
from services.redaction.handlers.documents.second_reading.decision_hashes import is_requesters_copy
from services.redaction.handlers.documents.transactions import join_transaction
from services.redaction.handlers.reading.file_tree import ReadFile
from services.redaction.handlers.reading.stored_passages import delete_passages
from services.redaction.handlers.rules.case_rules import CaseRules
from services.redaction.handlers.rules.case_table.case_terms import load_terms
from services.redaction.handlers.rules.case_table.taken_words import (
    find_index_key,
    open_index_key,
    store_hidden_words,
)
from services.redaction.handlers.rules.case_table.word_rules import load_word_rules
from services.redaction.handlers.rules.copies.closing import Closings, announce_closed
from services.redaction.handlers.rules.copies.records import note_failed_checks
from services.redaction.handlers.rules.passages.left_out import forget_left_out
from services.redaction.handlers.rules.reconciling import compare_copies, reconcile_change
from shared.contracts.envelope import Event
from shared.domain.copies.audience import Audience
from shared.domain.copies.closing_reasons import ClosingReason
from shared.domain.errors import Corrupt, Invalid, Refused
from shared.domain.wrong_child import FileAccess
from shared.ports.retry import commit_with_retry
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import COPY_WITHDRAWN, Actor, Vault
from shared.sealed.sealed_text import ignore_destroyed_key

_CHECKER = Actor("redaction", "check-copies")
_TEXTS: Cache[str] = Cache(None, 15 * MINUTE, 16 << 20, len)


def list_destroyed(case: str, units: UnitOfWorkFactory, vault: Vault) -> list[Item]:
    """The agencies' files, if the case's source documents were destroyed."""
    if open_index_key(case, units, vault):
        return []
    with units() as uow:
        return _list_sources(case, uow)


def _list_sources(case: str, uow: UnitOfWork) -> list[Item]:
    return list(filter(is_source, uow.find(Item, case=case)))


def forget_hashes(item: Item, uow: UnitOfWork, vault: Vault) -> None:
    """Remove what would let a guess at a file's words be tested; a second call does nothing.

    Marks keep the hash of words that the case still hides, or that its copies show.
    """
    blank = FileFindings(
        item.id,
        item.case,
        item.document,
        item.version,
        by_model=False,
        listed=b"",
        names=b"",
        words=b"",
    )
    if uow.find(FileFindings, id=item.id) == [blank]:
        return
    uow.remove(FileFindings, item.id)
    uow.add(blank)
    uow.remove(ItemPrint, item.id)
    uow.remove(TermIndex, item.document)
    forget_left_out(item, uow)
    rows: list[FileTerms | PageCopy | Likeness] = [
        *uow.find(FileTerms, item=item.id),
        *uow.find(PageCopy, document=item.document, item=item.id),
        *uow.find(PageCopy, source_document=item.document, source_item=item.id),
        *uow.find(Likeness, case=item.case),
    ]
    for row in rows:
        uow.remove(type(row), row.id)
    stored = load_word_rules(item.case, uow, vault).stored
    known = {one.fingerprint for its in stored.values() for one in its}
    is_shared = uow.count(Edition, item=item.id, state=LIVE)
    for mark in uow.find(Proposal, item=item.id):
        stays = mark.fingerprint in known or (is_shared and mark.state is ProposalState.REJECTED)
        none = derive_id(mark.id)
        uow.save(replace(mark, fingerprint=mark.fingerprint if stays else none, anchor=none))
    for answer in uow.find(RiskAnswer, document=item.document, version=item.version):
        uow.save(replace(answer, passages=None))
        for key in answer.passages or ():
            uow.remove(PassageAnswer, f"{key}.{answer.id}")


def on_document_deleted(event: Event, uow: UnitOfWork, *, vault: Vault) -> None:
    """``document.deleted``: of a wrong child's file, keep only the words hidden for the case."""
    document = event.body["document"]
    deleted_items = [item.id for item in uow.find(Item, document=document)]
    delete_passages(event.case, [*deleted_items, *_list_closed_twins(document, uow)], uow)
    with ignore_destroyed_key():
        for item in uow.find(Item, document=document):
            rules = load_word_rules(event.case, uow, vault)
            own = rules.stored.get(item.id, ())
            store_hidden_words(
                item, [w for w in own if rules.decisions.find_binding(w.term)], uow, vault
            )
            forget_hashes(item, uow, vault)
        for kind in (Proposal, FileTitle, RiskAnswer, AppliedChange, Selection, Rewording):
            for (key,) in uow.tally(kind, ("id",), document=document):
                uow.remove(kind, key)
        uow.remove(SendBack, document)
        for edition in uow.find(Edition, document=document):
            uow.save(replace(edition, sealed_title=None, sealed_stops=None))
        if uow.count(CaseRegister, id=event.case):
            reconcile_change(
                event.case, list_documents(event.case, uow), uow, vault, event.occurred_at
            )
            _forget_names(event.case, uow, vault)


def _list_closed_twins(document: str, uow: UnitOfWork) -> list[str]:
    """Return the ids of the closed files in other documents that have this document's bytes."""
    item_ids = []
    for review in uow.find(Review, id=document):
        twins = uow.find(
            ClosedItem, case=review.case, sha256=review.sha256, access=FileAccess.CLOSED
        )
        item_ids += [twin.id for twin in twins]
    return item_ids


def _forget_names(case: str, uow: UnitOfWork, vault: Vault) -> None:
    """Drop the names behind labels that nothing bears any more; no label is handed out again."""
    loaded, rules = load_terms(case, uow, vault), load_word_rules(case, uow, vault)
    labeller = open_labels(loaded.record, vault)
    borne = {one.row.name for one in loaded.terms.list_all()}
    borne |= {one.name_row(labeller)[0] for its in rules.stored.values() for one in its}
    for key, label in list(labeller.assigned.items()):
        if label not in borne and not key.startswith(("#|", "!|", ">|", EARLIER)):
            labeller.keep(f"#|{label}", labeller.assigned.pop(key))
    uow.save(with_labels(loaded.record, labeller, vault))


def search_surviving_copies(
    case: str, items: Sequence[Item], read: ReadFile, units: UnitOfWorkFactory, vault: Vault
) -> None:
    """Search the copies of destroyed files in their documents' place, and let the rest leave."""
    with units() as uow:
        # The rules are opened afterwards, so their register is at least as new as this.
        version = uow.get(CaseRegister, case).version
    close_surviving_copies(items, CaseRules(case, units, vault), read, units, vault)
    documents = sorted({item.document for item in items})
    uow = units()
    commit_with_retry(partial(announce_searched, case, documents, version, uow), uow)


def close_surviving_copies(
    items: Sequence[Item], rules: CaseRules, read: ReadFile, units: UnitOfWorkFactory, vault: Vault
) -> None:
    """Withdraw the copies of destroyed files that certainly show what was hidden since.

    Each is read in its source's place. It cannot be made again, so its manager is told.
    """
    if failed := _check_copies(items, rules, read, units, vault):
        uow = units()
        commit_with_retry(partial(close_failed, rules.case, failed, uow, vault), uow)


def try_surviving_copies(dry: DryRun, read: ReadFile) -> None:
    """Do in a dry run what the worker does with the copies of destroyed files, if there are any."""
    if find_index_key(dry.case, dry.uow, dry.vault):
        return
    units = join_transaction(dry.uow)
    rules = CaseRules(dry.case, units, dry.vault)
    if failed := _check_copies(_list_sources(dry.case, dry.uow), rules, read, units, dry.vault):
        close_failed(dry.case, failed, dry.uow, dry.vault)


def _check_copies(
    items: Sequence[Item], rules: CaseRules, read: ReadFile, units: UnitOfWorkFactory, vault: Vault
) -> dict[str, ClosingReason]:
    """Return, by edition, why a copy of one of these files fails when it is read itself."""
    with units() as uow:
        version = uow.get(CaseRegister, rules.case).version
        editions = uow.find(Edition, item=[one.id for one in items], state=EditionState.PROVED)
    times = [one.binds_since for one in rules.words.binding] + [
        one.added_at for one, _ in rules.passages
    ]
    failed: dict[str, ClosingReason] = {}
    for edition in editions:
        is_hidden_since = any(time and time >= edition.approved_at for time in times)
        if edition.register_version == version and not is_hidden_since:
            continue
        try:
            text = _TEXTS.get(edition.sha256, partial(_read_copy, edition, read, vault))
        except Invalid, Corrupt:
            failed[edition.id] = ClosingReason.COPY_UNREADABLE  # nobody can say that it is clean
            continue
        except Refused as error:
            if error.code != COPY_WITHDRAWN:
                raise
            # Storage opens no file of which nothing was chosen for a relative, so nobody reads it.
            continue
        if _shows_hidden(edition, text, rules, units, vault):
            failed[edition.id] = ClosingReason.MORE_TAKEN_OUT
    return failed


def close_failed(
    case: str, failed: Mapping[str, ClosingReason], uow: UnitOfWork, vault: Vault
) -> None:
    """Close the editions that failed a slow check, each for its reason, and tell the manager."""
    closings = Closings(case, uow)
    documents = note_failed_checks(failed, uow)
    compare_copies(case, documents, uow, vault)
    if closed := closings.list_ids():
        announce_closed(case, len(closed), uow)


def _read_copy(edition: Edition, read: ReadFile, vault: Vault) -> str:
    return read(vault.open(edition.object, edition_context(edition), _CHECKER)).reading.text


def _shows_hidden(
    edition: Edition, text: str, rules: CaseRules, units: UnitOfWorkFactory, vault: Vault
) -> bool:
    audience, since, register = (
        Audience.parse(edition.audience),
        edition.approved_at,
        rules.register,
    )
    with units() as uow:
        salt, is_requested = open_salt(rules.case, uow, vault), is_requesters_copy(edition, uow)
        kept = uow.find(Proposal, item=edition.item, state=ProposalState.REJECTED)
    passed = {one.fingerprint for one in kept if matches_register(one)}
    named = [
        one
        for one in detect(text, register, detectors=(REGISTERED,))
        if one.detector == REGISTERED.name
    ]
    spared = {Category.STAFF} if is_requested else set()
    values = {
        text[one.start : one.end]
        for one in named
        if not is_unsure(one.detector, one.confidence) and one.category not in spared
    }
    return bool(
        select_hidden(
            {one for one in values if fingerprint(salt, one) not in passed}, register, audience
        )
        or any(
            place.certain and one.added_at >= since
            for one, place in rules.find_passages(text, audience)
        )
        or any(
            certain and span.category not in spared and (one.binds_since or since) >= since
            for one, span, certain in rules.find_words(text, audience, named)
        )
    )
