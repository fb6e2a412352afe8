"""Brings marks and copies into line with ``CaseRules``. Every change to a case ends here.

A request ends in ``reconcile_change``, or just in ``compare_copies`` if it can change no mark. It
searches only the document at hand, unless a copy may be at stake. ``catching_up`` does the rest.

Nothing here is told what a change was. It compares what is with what should be, so it can be
repeated or resumed at any point.

No other module withdraws a copy because the rules have changed. Explicit acts withdraw their own:
a document that is withdrawn or replaced, a recipient who is taken off one, and a new approval.
"""

from collections.abc import Collection
from dataclasses import replace
from datetime import datetime

from services.redaction.domain.case_table.terms import derive_id
from services.redaction.domain.copies.closing import find_reason_to_close, list_newly_withheld
from services.redaction.domain.detection.found_names import FileFindings
from services.redaction.domain.marks.workbench_records import PageCopy
from services.redaction.domain.passages.selection_records import Selection, SelectionState
from services.redaction.domain.records import (
    Edition,
    Item,
    Proposal,
    Review,
    ReviewState,
)
from services.redaction.domain.withholding.secret_records import Secret, SecretsVersion
from services.redaction.domain.withholding.withheld import concerns
from services.redaction.handlers.documents.case_files import (
    find_files,
    list_urgent,
    pass_over,
)
from services.redaction.handlers.documents.copies.withdrawals import (
    LIVE,
    announce_submitted,
    withdraw_edition,
)
from services.redaction.handlers.documents.register.stored_register import open_salt
from services.redaction.handlers.documents.transactions import join_transaction
from services.redaction.handlers.rules.case_rules import CaseRules
from services.redaction.handlers.rules.case_table.following import follow_rules
from services.redaction.handlers.rules.case_table.word_rules import WordRules, load_word_rules
from services.redaction.handlers.rules.copies.closing import (
    note_telling_labels,
    replace_telling_labels,
)
from services.redaction.handlers.rules.copies.live import (
    ReadAhead,
    leave_open,
    list_due_copies,
)
from services.redaction.handlers.rules.found_names import CaseNames, announce_names
from services.redaction.handlers.rules.name_changes import note_name_changes
from services.redaction.handlers.rules.names.due_files import list_due_files
from services.redaction.handlers.rules.names.namesakes import follow_namesakes
from services.redaction.handlers.rules.names.search import index_file, search_file
from services.redaction.handlers.rules.papers.marks import settle_papers
from services.redaction.handlers.rules.repeats.checked_pages import reopen_twins
from services.redaction.handlers.rules.role_changes import note_role_changes
from services.redaction.handlers.rules.withholding.case_secrets import store_wordings
from services.redaction.handlers.rules.withholding.secret_origins import (
    announce_secrets,
    list_withheld,
)
from services.redaction.handlers.rules.withholding.secret_search import (
    list_unsearched,
    search_stored_files,
)
from shared.domain.copies.audience import Audience
from shared.domain.copies.closing_reasons import ClosingReason
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault
from shared.sealed.sealed_text import ignore_destroyed_key


def reconcile_change(
    case: str,
    documents: Collection[str],
    uow: UnitOfWork,
    vault: Vault,
    at: datetime,
    *,
    at_hand: str = "",
    held_to_register: Collection[str] = (),
    ahead: ReadAhead | None = None,
) -> list[Proposal]:
    """Finish a change to these documents or to the case's decisions, in its own transaction.

    Marks and withheld passages follow the case's decisions, copies are compared as
    ``compare_copies`` says, and a worker is asked to do the rest. Only the document ``at_hand``
    is searched, and those of ``documents`` that cannot wait. Return the marks that changed.
    """
    if ahead:
        # What was read ahead of a document holds only until its marks follow.
        _compare(case, set(), uow, vault, held_to_register, ahead)
    to_search = list_urgent(case, uow, among=documents) | ({at_hand} if at_hand else set())
    touched, changed_marks = _follow_decisions(case, documents, to_search, at, uow, vault)
    _compare(case, touched, uow, vault, held_to_register)
    ask_worker(case, touched, uow)
    return changed_marks


def catch_up_documents(
    case: str, documents: Collection[str], uow: UnitOfWork, vault: Vault, at: datetime
) -> bool:
    """Search these documents, resolve their names, and reconcile what comes of that.

    Return whether any mark changed. Only then is a worker asked for another round.
    """
    touched, changed_marks = _follow_decisions(case, documents, documents, at, uow, vault)
    has_other_names = False
    with ignore_destroyed_key():
        has_other_names = follow_namesakes(case, documents, uow, vault)
    if has_other_names:
        # A name that now means somebody else follows the decisions about that person.
        followed, _marks = _follow_decisions(case, documents, documents, at, uow, vault)
        touched |= followed
    has_changed = has_other_names or bool(changed_marks)
    _compare(case, touched, uow, vault)
    if has_changed:
        ask_worker(case, touched, uow)
    return has_changed


def search_documents(
    case: str, documents: Collection[str], uow: UnitOfWork, vault: Vault, at: datetime
) -> None:
    """Do what ``catch_up_documents`` does, but leave the resolving of names to a worker."""
    touched, _marks = _follow_decisions(case, documents, documents, at, uow, vault)
    _compare(case, touched, uow, vault)
    ask_worker(case, touched, uow)


def compare_copies(
    case: str,
    documents: Collection[str],
    uow: UnitOfWork,
    vault: Vault | None = None,
    *,
    held_to_register: Collection[str] = (),
    ahead: ReadAhead | None = None,
) -> None:
    """Withdraw those live copies of these documents that today's rules forbid. No mark changes.

    If a label has changed, every copy of the case is compared, whichever documents are named.
    Without the vault only new decisions can be compared, and a worker compares the rest.

    A copy for which only the register has changed is compared if its document is among those
    ``held_to_register``. Otherwise it waits for the worker, which first searches each document.
    ``ahead`` spares opening the documents that were read beforehand.
    """
    _announce_if_changed(case, None, uow)
    note_name_changes(case, uow)
    _compare(case, set(documents), uow, vault, held_to_register, ahead)


def ask_worker(case: str, documents: Collection[str], uow: UnitOfWork) -> None:
    """Have a worker run ``catch_up_case``, if a change touched any document."""
    if documents:
        announce_names(case, min(documents), uow)


def _follow_decisions(
    case: str,
    documents: Collection[str],
    to_search: Collection[str],
    at: datetime,
    uow: UnitOfWork,
    vault: Vault,
) -> tuple[set[str], list[Proposal]]:
    """Return every document that was looked at on the way, and the marks that changed."""
    touched = {*documents, *to_search}
    changed_marks: list[Proposal] = []
    with ignore_destroyed_key():
        changed_marks = _apply_rules(case, touched, set(to_search), at, uow, vault)
        note_role_changes(case, uow, vault)
    note_name_changes(case, uow)

    changed_documents = {mark.document for mark in changed_marks}
    _refuse_earlier_looks(changed_documents, uow)
    return touched | changed_documents, changed_marks


def _compare(
    case: str,
    documents: set[str],
    uow: UnitOfWork,
    vault: Vault | None,
    held_to_register: Collection[str] = (),
    ahead: ReadAhead | None = None,
) -> None:
    # A page that was spared a look, as a repeat of a page that has changed, needs one now.
    reopened = reopen_twins(case, uow, documents)
    _close_outdated_copies(case, documents | reopened, uow, vault, held_to_register, ahead)


def _close_outdated_copies(
    case: str,
    documents: Collection[str],
    uow: UnitOfWork,
    vault: Vault | None,
    held_to_register: Collection[str],
    ahead: ReadAhead | None,
) -> None:
    """Withdraw each copy that is due, and for which ``find_reason_to_close`` has a reason."""
    due_copies = list_due_copies(
        case, documents, uow, vault, held_to_register=held_to_register, ahead=ahead
    )
    lost_a_copy: set[str] = set()
    for due in due_copies:
        reason = find_reason_to_close(due.copy)
        if reason is None:
            leave_open(due, uow)
            continue
        edition = due.edition
        if reason is ClosingReason.PASSAGE_WITHHELD:
            # Whoever withheld the passage is told which copies held it.
            edition = replace(edition, withdrawn_for=list_newly_withheld(due.copy)[0].secret)
        withdraw_edition(edition, reason, uow)
        if not _is_being_chosen(edition, uow):
            lost_a_copy.add(edition.document)

    # A document that is sent on waits for its second reader again. An open one is its officer's.
    for review in uow.find(Review, id=sorted(lost_a_copy), state=ReviewState.SUBMITTED):
        announce_submitted(review, uow)


def _is_being_chosen(edition: Edition, uow: UnitOfWork) -> bool:
    """Return whether a second reader can approve no new copy until an officer sends it on."""
    selections = uow.count(
        Selection,
        document=edition.document,
        version=edition.version,
        audience=edition.audience,
        state=SelectionState.CHOOSING,
    )
    return bool(selections)


def _refuse_earlier_looks(documents: Collection[str], uow: UnitOfWork) -> None:
    """Give these documents a new revision, so that an approval from an earlier look is refused."""
    for review in uow.find(Review, id=documents, state=ReviewState.SUBMITTED):
        uow.save(review)  # Saving counts its revision up.


def _apply_rules(
    case: str, touched: set[str], to_search: set[str], at: datetime, uow: UnitOfWork, vault: Vault
) -> list[Proposal]:
    """Make marks and withheld passages follow the case's decisions. Return the changed marks.

    Every other document that was looked at on the way is added to ``touched``.
    """
    own_documents = set(touched)
    changed_marks: list[Proposal] = []
    have_rules_changed = False
    pending = set(touched)
    # A search may propose marks that a decision covers, and following that may hide more words.
    while True:
        followed, following_marks = follow_rules(case, pending, at, uow, vault)
        touched |= followed
        words = load_word_rules(case, uow, vault)
        if _announce_if_changed(case, words.digest, uow):
            # What the whole case hides has changed, so any of its copies may show it.
            have_rules_changed = True
            to_search |= list_urgent(case, uow)
        new_marks = _search_words(to_search, words, uow, vault)
        changed_marks += [*following_marks, *new_marks]
        if not new_marks:
            break
        pending = {mark.document for mark in new_marks}
    touched |= to_search

    changed_marks += settle_papers(case, touched, uow, vault)
    touched |= _search_passages(case, own_documents, uow, vault)
    if have_rules_changed:
        rules = CaseRules(case, join_transaction(uow), vault)
        replace_telling_labels(rules, uow, vault)
        note_telling_labels(rules, uow, vault)
    return changed_marks


def _announce_if_changed(case: str, words_digest: str | None, uow: UnitOfWork) -> bool:
    """Return whether the case hides other words or passages than last time, and announce it if so.

    Without a ``words_digest``, the words are taken to be the same.
    """
    last_seen = uow.find(SecretsVersion, id=case)
    last_digest = last_seen[0].digest if last_seen else None
    last_words, _, last_passages = (last_digest or "").partition(" ")
    words = last_words if words_digest is None else words_digest
    passages = _digest_passages(case, uow)
    if (words, passages) == (last_words, last_passages):
        return False
    # This also makes the row that is saved below. Roles are checked again only for new passages.
    announce_secrets(case, uow, own_roles=passages != last_passages)
    uow.save(replace(uow.get(SecretsVersion, case), digest=f"{words} {passages}"))
    return True


def _digest_passages(case: str, uow: UnitOfWork) -> str:
    """Return a hash of which passages are withheld from whom, or nothing if none is."""
    withheld = sorted(
        (secret.id, secret.origin, secret.audiences, secret.shown_to or ())
        for secret in list_withheld(case, uow)
    )
    return derive_id(withheld) if withheld else ""


def _search_words(
    documents: Collection[str], words: WordRules, uow: UnitOfWork, vault: Vault
) -> list[Proposal]:
    """Search these documents' files that may hold a name or word new to them. Return new marks."""
    if not documents:
        return []
    names = CaseNames(words.case, uow)
    salt = open_salt(words.case, uow, vault)
    new_marks: list[Proposal] = []
    for review, item in list_due_files(documents, names, words, salt, uow):
        with pass_over(item):
            if not uow.count(FileFindings, id=item.id):
                # It was damaged when its index was to be made, and may have been restored since.
                index_file(item, uow, vault)
            new_marks += search_file(review, item, names, words, uow, vault)
    return new_marks


def _search_passages(case: str, touched: set[str], uow: UnitOfWork, vault: Vault) -> set[str]:
    """Search these documents for withheld passages, and any whose copies a new passage may bar.

    Return the documents that were searched, and those whose pages they repeat. The rest of the
    case has no copy at stake, and is left to a worker.
    """
    store_wordings(case, uow, vault)
    due = list_unsearched(case, list_files_of(touched, uow), uow)
    if not due:
        return set()
    lacking = {secret for secrets in due.values() for secret in secrets}
    just_withheld = [secret for secret in lacking if secret.document in touched]
    at_stake = _list_shared_with(case, just_withheld, uow)
    due |= list_unsearched(case, list_files_of(at_stake, uow), uow)

    store_findings = search_stored_files(case, due, join_transaction(uow), vault)
    store_findings(uow)
    searched = {item.document for item in due}
    repeated = uow.tally(PageCopy, ("source_document",), document=searched)
    return searched | {document for (document,) in repeated}


def list_files_of(documents: Collection[str], uow: UnitOfWork) -> list[Item]:
    """Return the files of these documents."""
    by_document = find_files(sorted(documents), uow)
    return [item for files in by_document.values() for _, item in files]


def _list_shared_with(case: str, secrets: Collection[Secret], uow: UnitOfWork) -> set[str]:
    """Return the documents of which somebody has a copy from whom one of the secrets is kept."""
    if not secrets:
        return set()
    documents = set()
    for document, audience in uow.tally(Edition, ("document", "audience"), case=case, state=LIVE):
        if any(concerns(secret, Audience.parse(audience)) for secret in secrets):
            documents.add(document)
    return documents
