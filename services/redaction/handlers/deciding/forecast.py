"""What a change of the register would withdraw, worked out before it is saved.

The change is made in a dry run, so ``find_reason_to_close`` judges each copy as it will in earnest.
After a real change a worker reads the documents again with every detector. Here only the register's
own values are sought, which is quick enough for a page. So the worker may close further copies.
Where the sources are destroyed, the copies themselves are read, just as the worker reads them.
"""

from collections.abc import Collection, Sequence
from dataclasses import replace
from functools import partial

from services.redaction.detectors.base import detect
from services.redaction.detectors.registered.index import initials_of
from services.redaction.detectors.registered.matcher import REGISTERED
from services.redaction.detectors.registered.naming import NAME
from services.redaction.detectors.registered.variants import forms_of
from services.redaction.domain.detection.found_names import FileFindings
from services.redaction.domain.ranges import Covered
from services.redaction.domain.records import (
    CaseRegister,
    Edition,
    EditionState,
    Item,
    Proposal,
    Review,
)
from services.redaction.domain.register.entries import Entry, Register
from services.redaction.domain.register.linked import LinkedRegister
from services.redaction.domain.register_changes.additions import only_adds_people
from services.redaction.domain.register_changes.merge import complete_import
from services.redaction.domain.spans import Category, Reason, Span
from services.redaction.engine.case_table.taken_words import Taken, TakenWords
from services.redaction.engine.detection.verifier_matches import with_disputed
from services.redaction.handlers.documents.by_document import find_proposals
from services.redaction.handlers.documents.case_files import find_files, pass_over
from services.redaction.handlers.documents.copies.withdrawals import (
    list_documents_with_copies,
)
from services.redaction.handlers.documents.dry_run import DryRun, start_dry_run
from services.redaction.handlers.documents.labels import open_labels
from services.redaction.handlers.documents.register.stored_register import (
    CaseSecrets,
    open_register,
    own_part,
)
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.handlers.reading.destroyed_files import try_surviving_copies
from services.redaction.handlers.reading.detection.proposing import propose
from services.redaction.handlers.reading.file_tree import READER, ReadFile, ReadItem
from services.redaction.handlers.reading.register.registers import list_readers, save_register
from services.redaction.handlers.reading.rereading import _Found, _propose_again
from services.redaction.handlers.rules.case_table.taken_words import find_index_key
from services.redaction.handlers.rules.reconciling import reconcile_change
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Actor, Vault

_REGISTERED = with_disputed(partial(detect, detectors=(REGISTERED,)))
_ANY_NAME = Span(0, 0, Category.PERSON, "", Reason.DIRECT_ID, NAME, 1.0)


def would_withdraw(
    case: str,
    untrusted_text: str,
    base_version: int,
    *,
    units: UnitOfWorkFactory,
    vault: Vault,
    actor: Actor,
    read: ReadFile | None = None,
    is_import: bool = False,
) -> list[Edition]:
    """Return the editions that saving this register would withdraw. Raises as saving does.

    Without ``read``, the copies of destroyed files are not searched for the register's values.
    """
    with units() as uow, start_dry_run(case, uow, vault, actor) as dry:
        # A national review follows this register, but its documents are not this person's to open.
        for link in dry.uow.find(LinkedRegister, case=case):
            dry.uow.remove(LinkedRegister, link.id)

        before = _open_register(dry)
        if is_import:
            known = own_part(dry.uow.get(CaseRegister, case), before.register)
            untrusted_text = complete_import(untrusted_text, known)
        version = save_register(
            case,
            untrusted_text,
            base_version=base_version,
            person=actor.id,
            uow=dry.uow,
            vault=dry.vault,
            clock=dry.clock,
        )
        if version == before.version:
            return dry.list_closed()
        _read_again(before, _open_register(dry), dry)
        if read:
            try_surviving_copies(dry, read)
        # No comparison closes these: an edition is only built under the register of its approval.
        not_built = dry.uow.find(Edition, case=case, state=EditionState.APPROVED)
        return [*dry.list_closed(), *not_built]


def _open_register(dry: DryRun) -> CaseSecrets:
    return open_register(dry.uow.get(CaseRegister, dry.case), dry.vault, READER)


def _read_again(before: CaseSecrets, after: CaseSecrets, dry: DryRun) -> None:
    """Stand in for the worker, in the documents that still have a copy to lose."""
    documents = _list_documents_at_stake(before.register, after.register, dry)
    seeks_other_values = _list_sought(before.register) != _list_sought(after.register)
    for document, files in find_files(sorted(documents), dry.uow).items():
        review = dry.uow.get(Review, document)
        if seeks_other_values:
            _search_document(review, [item for _, item in files], before, after, dry)
        # Questions about a document count only once it has been read with the register in force.
        dry.uow.save(replace(dry.uow.get(Review, document), register_version=after.version))
    if documents:
        reconcile_change(dry.case, documents, dry.uow, dry.vault, dry.clock.now())


def _list_sought(register: Register) -> set[Entry]:
    return {
        replace(entry, keep_for=(), name_for=(), given_names=(), report_name="")
        for entry in register.entries
    }


def _list_documents_at_stake(before: Register, after: Register, dry: DryRun) -> set[str]:
    """Return the documents with a live copy, without those that new names cannot concern."""
    documents = list_documents_with_copies(dry.case, dry.uow)

    # The dry run may have moved labels and closed copies, so these are taken from before it.
    labeller = open_labels(dry.stored.get(CaseRegister, dry.case), dry.vault)
    if not only_adds_people(before, after, labeller, list_readers(dry.case, dry.stored)):
        return documents
    added = [entry for entry in after.entries if entry not in before.entries]
    # A date or a number can be written in too many ways to be looked up in an index.
    if not all(map(_has_only_names, added)):
        return documents
    return _look_up_names(added, documents, dry)


def _has_only_names(entry: Entry) -> bool:
    (sought,) = _list_sought(Register(entries=(entry,)))
    return sought == Entry(entry.label, entry.kind, entry.role, entry.names)


def _look_up_names(entries: Sequence[Entry], documents: Collection[str], dry: DryRun) -> set[str]:
    """Return the documents that may hold these entries' names, without opening one.

    The files' indexes do not find a misspelling. That is left to the worker.
    """
    forms = {form.text for entry in entries for form in forms_of(entry, 0)}
    forms.update(initials_of(entries))
    # Only words that bind are found under a mark too, whose label a new name may change.
    sought = [Taken(0, form, _ANY_NAME, frozenset(), binds_since=dry.clock.now()) for form in forms]
    names = TakenWords(sought, find_index_key(dry.case, dry.uow, dry.vault, make=False))

    indexes = dict(dry.uow.tally(FileFindings, ("id", "word_index"), document=documents).keys())
    found = set()
    for document, files in find_files(sorted(documents), dry.uow).items():
        for _review, item in files:
            if names.select_for(indexes.get(item.id) or b"", under_marks=True):
                found.add(document)
    return found


def _search_document(
    review: Review, items: Sequence[Item], before: CaseSecrets, after: CaseSecrets, dry: DryRun
) -> None:
    """Give a document the new register's matches, in place of the old one's."""
    marks: list[Proposal] = []
    texts = {}
    has_other_matches = False
    for item in items:
        stored = find_proposals(item, dry.uow)
        gained: list[Proposal] = []
        lost: list[Proposal] = []
        with pass_over(item):
            reading = open_reading(item, dry.vault, READER)
            texts[item.id] = reading.text
            old = propose(ReadItem(item, reading), before, _REGISTERED)
            new = propose(ReadItem(item, reading), after, _REGISTERED)
            gained = sorted(set(new) - set(old), key=lambda mark: mark.id)
            lost = sorted(set(old) - set(new), key=lambda mark: mark.id)
            lost += _list_unmatched(stored, new)
        if gained or lost:
            has_other_matches = True
        # Everywhere else, the detectors are taken to find what they found before.
        changed = Covered((mark.start, mark.end) for mark in [*gained, *lost])
        marks += [mark for mark in stored if not changed.touches(mark.start, mark.end)]
        marks += gained
    if has_other_matches:
        found = _Found(
            list(items), texts, marks, after.register, before.register, spots=[], findings=[]
        )
        _propose_again(review, (), found, after.version, dry.uow, dry.vault)


def _list_unmatched(stored: Sequence[Proposal], matches: Sequence[Proposal]) -> list[Proposal]:
    """Return the stored matches of an entry that the worker will not find either.

    Earlier releases left such marks behind when their words were taken off the register.
    """
    matched = Covered((mark.start, mark.end) for mark in matches)
    return [
        mark
        for mark in stored
        if mark.detector == NAME and mark.entry and not matched.touches(mark.start, mark.end)
    ]
