"""Pauses the copies that an earlier release made for relatives, until today's has searched them.

Each release finds names and numbers that the one before missed, and a relative would know them.
A copy that shows a PDF's comments is closed instead.
"""

import json
from dataclasses import replace
from functools import partial

from services.redaction.domain.copies.approved import ApprovedCopy
from services.redaction.domain.copies.pausing import Pause
from services.redaction.domain.detection.page_remarks import list_comment_places
from services.redaction.domain.reading.model import EditionKind
from services.redaction.domain.reading.reader_notes import list_notes
from services.redaction.domain.records import (
    UNDER_REVIEW,
    CaseRegister,
    Edition,
    EditionState,
    Item,
    Review,
)
from services.redaction.editions.pages.closing_pages import list_comment_blocks
from services.redaction.handlers.approving.passages.unasked_copies import list_unasked_copies
from services.redaction.handlers.building.editions import certificate_context
from services.redaction.handlers.documents.case_files import SEARCHER, is_source, pass_over
from services.redaction.handlers.documents.copies.withdrawals import LIVE
from services.redaction.handlers.documents.papers.own_papers import is_paper_file
from services.redaction.handlers.documents.register.stored_register import open_stored
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.handlers.reading.destroyed_files import close_failed
from services.redaction.handlers.rules.case_table.taken_words import find_index_key
from services.redaction.handlers.rules.copies.live import announce_pause
from shared.domain.copies.audience import AudienceKind
from shared.domain.copies.closing_reasons import ClosingReason
from shared.domain.errors import Corrupt, Refused
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import COPY_WITHDRAWN, Vault
from shared.sealed.edition_titles import read_entry
from shared.sealed.sealed_text import ignore_destroyed_key

_VERIFIERS_UP_TO_0_6_0 = frozenset(f"lockgate-proof/{number}" for number in range(1, 10))


def pause_relatives_copies(case: str, uow: UnitOfWork, vault: Vault) -> None:
    """Pause them, and have a worker search their documents for what that release missed."""
    live = uow.find(Edition, case=case, state=LIVE)
    editions = [edition for edition in live if edition.audience.startswith(AudienceKind.FAMILY)]
    if not live:
        return
    with ignore_destroyed_key():
        record = uow.get(CaseRegister, case)
        version = record.version
        # This raises for a destroyed case, whose copies nobody can read.
        register = open_stored(record, vault, SEARCHER).register
        # Up to 0.6.0, words that had left an entry stayed readable to those for whom it is kept.
        readers = {str(reader) for entry in register.entries for reader in entry.keep_for}
        due = [*editions, *(edition for edition in live if edition.audience in readers)]
        if not due:
            return
        searchable = _list_searchable(case, due, uow, vault) if version else set()
        unasked = {
            edition.id for copy in list_unasked_copies(case, uow) for edition in copy.editions
        }
        for edition in editions:
            if edition.id in unasked:
                _pause(edition, Pause.UNASKED, uow)
            elif edition.document in searchable:
                _pause(edition, Pause.UPGRADE, uow)
        # A search for a new register that the earlier release left unfinished must be made in full.
        in_use = uow.find(Review, case=case, state=UNDER_REVIEW)
        has_sources = bool(find_index_key(case, uow, vault))
        is_unfinished = any(
            review.register_version < version
            for review in in_use
            if has_sources or review.id in searchable
        )
        # A document is due to be searched while it is noted for an older register than the case's.
        for review in uow.find(Review, id=sorted(searchable), register_version=version):
            uow.save(replace(review, register_version=version - 1))
        body = {"version": version}
        if is_unfinished:
            uow.emit("register.changed", case=case, aggregate=case, body=body)
        else:
            uow.emit("case.upgraded", case=case, aggregate=case, body=body)


def _list_searchable(case: str, editions: list[Edition], uow: UnitOfWork, vault: Vault) -> set[str]:
    """Return the documents that can be read again. For the rest, the copy is searched."""
    items = uow.find(Item, id=[edition.item for edition in editions])
    has_sources = bool(find_index_key(case, uow, vault))
    return {item.document for item in items if has_sources or not is_source(item)}


def close_copies_with_comments(case: str, uow: UnitOfWork, vault: Vault) -> None:
    """Close relatives' copies of papers that show a PDF's comments, and tell the manager.

    A pause would never end, since only a new copy lacks them.
    """
    proved = uow.find(Edition, case=case, state=EditionState.PROVED)
    editions = [edition for edition in proved if edition.audience.startswith(AudienceKind.FAMILY)]
    # This raises for a destroyed case, whose copies nobody can read.
    with ignore_destroyed_key():
        showing = [edition.id for edition in editions if _shows_comments(edition, uow, vault)]
        if showing:
            close_failed(case, dict.fromkeys(showing, ClosingReason.COMMENTS_SHOWN), uow, vault)


def _shows_comments(edition: Edition, uow: UnitOfWork, vault: Vault) -> bool:
    item = uow.get(Item, edition.item)
    if item.file_type != "pdf" or not is_paper_file(item, uow):
        return False
    if uow.get(ApprovedCopy, edition.id).for_requester:
        return False  # He has a right to them, and gets them today too.
    return _has_printable_comments(item, vault) and _was_built_to_print_comments(edition, vault)


def _has_printable_comments(item: Item, vault: Vault) -> bool:
    with pass_over(item):
        reading = open_reading(item, vault, SEARCHER)
        if not list_comment_blocks(reading):
            return False
        if reading.edition is EditionKind.TEXT:
            return True  # Up to 0.3.0 a paper was typeset as a record is, with all its text.
        # Comments followed the original's pages only if the reading says where they stand.
        return bool(list_comment_places(reading.text, list_notes(reading)))
    # The reading is destroyed or damaged. Its warning of comments on the pages outlasts it.
    return "notes-left-out" in item.warnings


def _was_built_to_print_comments(edition: Edition, vault: Vault) -> bool:
    """Return whether a release up to 0.6.0 built a copy, and not in a publication's layout."""
    try:
        # Nothing else tells which release built it: its record is made anew by each upgrade.
        certificate = vault.read(edition.certificate, certificate_context(edition), SEARCHER)
        _, entry = read_entry(edition.case, edition.object, partial(vault.open, actor=SEARCHER))
    except Corrupt:
        return True  # Nobody can say that it was not.
    except Refused as error:
        if error.code != COPY_WITHDRAWN:
            raise
        return False  # Storage opens it for nobody.
    verifier = json.loads(certificate)["fields"]["verifier"]
    return verifier in _VERIFIERS_UP_TO_0_6_0 and not entry.typeset


def _pause(edition: Edition, pause: Pause, uow: UnitOfWork) -> None:
    record = uow.get(ApprovedCopy, edition.id)
    if not record.pause:
        uow.save(replace(record, pause=pause, document_stamp=""))
        announce_pause(edition, uow, is_paused=True)
