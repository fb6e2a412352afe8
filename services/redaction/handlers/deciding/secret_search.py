"""Applies a case's secrets to all its files.

Words are marked, copies of passages and their files are withheld, and editions that hold any of
them are withdrawn.
Each file is searched once for each secret, so the work can be repeated or resumed at any point,
and a place that an officer then decides to show is not taken out again.
"""

from __future__ import annotations

import hashlib
import threading
from collections.abc import Callable, Iterable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from functools import partial
from weakref import WeakValueDictionary

from services.redaction.domain.checked_pages import hides_from_everybody
from services.redaction.domain.decisions import by_hand
from services.redaction.domain.passages import (
    Passage,
    concerns,
    is_repeated_exactly,
    names_relative,
)
from services.redaction.domain.reader_notes import blank_pictures
from services.redaction.domain.records import (
    UNDER_REVIEW,
    CaseRegister,
    Edition,
    Item,
    Proposal,
    ProposalState,
    Review,
    ReviewState,
)
from services.redaction.domain.secret_records import (
    Secret,
    SecretHit,
    SecretKind,
    SecretPlace,
    SecretSearch,
)
from services.redaction.domain.spans import BY_HAND, Category
from services.redaction.domain.workbench_records import CaseDecision
from services.redaction.engine.secret_matching import FoldedText, SecretMatcher
from services.redaction.handlers.approving.decision_hashes import is_as_approved
from services.redaction.handlers.approving.withdrawals import LIVE, withdraw_for_approval
from services.redaction.handlers.deciding import case_secrets
from services.redaction.handlers.deciding.checked_pages import reopen_twins
from services.redaction.handlers.deciding.secret_files import WHOLE_FILE, SecretFiles
from services.redaction.handlers.deciding.secret_origins import list_secrets
from services.redaction.handlers.reading.by_document import derive_from_documents
from services.redaction.handlers.reading.registers import CaseSecrets, open_register
from shared.contracts.envelope import Event
from shared.domain.audience import Audience
from shared.domain.errors import Corrupt
from shared.ports.retry import (
    COMMIT_RACES,
    is_lost_race,
    retry_transaction,
)
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault

OPENED_AT_ONCE = 8
"""Each opening waits for the log's disk, and those that wait together share one write."""
# A request and the worker beside it would both do the same search; it is correct without the lock.
_searching: WeakValueDictionary[str, threading.Semaphore] = WeakValueDictionary()


@dataclass(frozen=True, slots=True)
class _Found:
    """The places of one secret, whose text is ``words``, in the ``text`` of one file."""

    secret: Secret
    words: str
    item: Item
    text: str
    places: Sequence[SecretPlace]
    keys: CaseSecrets | None


def on_secrets_changed(
    event: Event, _uow: UnitOfWork, *, units: UnitOfWorkFactory, vault: Vault
) -> None:
    """``secrets.changed``: bring every file of the case up to date."""
    apply_secrets(event.case, units, vault, strict=True)


def list_files(case: str, uow: UnitOfWork) -> list[Item]:
    """The readable files of the documents under review, in the order of the documents."""
    return [item for _, item in list_files_with_reviews(case, uow)]


def list_files_with_reviews(case: str, uow: UnitOfWork) -> list[tuple[Review, Item]]:
    """Each document under review with each of its readable files, in the documents' order."""

    def join(by_document: Mapping[str, list[tuple[Review, Item]]]) -> list[tuple[Review, Item]]:
        files = (file for its in by_document.values() for file in its)
        return sorted(files, key=lambda file: (file[0].number, file[1].path, file[1].id))

    return list(derive_from_documents(case, uow, "files", partial(find_files, uow=uow), join))


def find_files(documents: Sequence[str], uow: UnitOfWork) -> dict[str, list[tuple[Review, Item]]]:
    """For each of these documents that is under review, its readable files in order."""
    reviews = {one.id: one for one in uow.find(Review, id=documents, state=UNDER_REVIEW)}
    files: dict[str, list[tuple[Review, Item]]] = {key: [] for key in reviews}
    for item in uow.find(Item, document=tuple(reviews), state="read", order_by="path"):
        if item.version == reviews[item.document].version:
            files[item.document].append((reviews[item.document], item))
    return files


def apply_secrets(
    case: str, units: UnitOfWorkFactory, vault: Vault, document: str = "", *, strict: bool = False
) -> None:
    """Bring the files of a case, or of one document, up to date with the case's secrets.

    A damaged file is left unsearched, so that it cannot be approved; with ``strict`` it raises
    Corrupt, after all the others are done.
    """
    # A worker in another process does the same at the same time. The caller's own change is
    # committed already, so its request cannot be begun again.
    with _searching.setdefault(case, threading.Semaphore()):
        retry_transaction(
            partial(_search_due_files, case, units, vault, document, strict=strict),
            races=COMMIT_RACES,
            pause=0.01,
            is_race=is_lost_race,
        )


def _search_due_files(
    case: str, units: UnitOfWorkFactory, vault: Vault, document: str, *, strict: bool
) -> None:
    case_secrets.seal_wordings(case, units, vault)
    with units() as uow:
        secrets = {one.id: one for one in list_secrets(case, uow)}
        done = {one.id: one for one in uow.find(SecretSearch, case=case)}
        items = list_files(case, uow) if secrets or done else []
    due = {}
    for item in (one for one in items if document in {"", one.document}):
        search = done.get(item.id) or SecretSearch(item.id, case, ())
        lacking = [one for one in secrets.values() if search.lacks(one)]
        if lacking or set(search.secrets) != secrets.keys():
            due[item] = lacking
    if not due:
        return
    with ThreadPoolExecutor(OPENED_AT_ONCE) as pool:
        texts = {
            item: pool.submit(case_secrets.open_text, item, vault) for item in due if due[item]
        }
    damaged = [item for item, text in texts.items() if isinstance(text.exception(), Corrupt)]
    due = {item: due[item] for item in due if item not in damaged}
    store = search_files(case, due, lambda item: texts[item].result(), units, vault)
    with units() as uow:
        store(uow)
        reopen_twins(case, uow)
        uow.commit()
    for item in damaged if strict else ():
        texts[item].result()


def search_files(
    case: str,
    due: Mapping[Item, Sequence[Secret]],
    get_text: Callable[[Item], str],
    units: UnitOfWorkFactory,
    vault: Vault,
    new: Sequence[Item] = (),
) -> Callable[[UnitOfWork], None]:
    """Search files outside any transaction; return the function that stores the outcome in one.

    ``new`` are all the files of a document that is not stored yet.
    """
    secrets = list({one.id: one for wanted in due.values() for one in wanted}.values())
    wordings = case_secrets.open_wordings(secrets, units, vault)
    matchers = {one.id: SecretMatcher(one.kind, wordings[one.id]) for one in secrets}
    found: dict[str, list[_Found]] = {item.id: [] for item in due}
    keys, files = None, SecretFiles(units, vault, new)
    for item, wanted in sorted(due.items(), key=lambda one: len(one[0].path)):
        within = FoldedText(blank_pictures(get_text(item)) if wanted else "")
        for one in wanted:
            itself = one.kind is SecretKind.FILE and within.text in wordings[one.id].text
            if itself and one.document == item.document:
                places = [SecretPlace(0, len(within.text))] if within.text else []
            else:
                places = matchers[one.id].find_places(within)
            if one.kind is not SecretKind.WORDS:
                places = files.widen(one, item, within.text, places)
            if places and keys is None:
                with units() as uow:
                    record = uow.get(CaseRegister, case)
                keys = open_register(record, vault, case_secrets.SEARCHER)
            found[item.id].append(
                _Found(one, wordings[one.id].text, item, within.text, places, keys)
            )
    return partial(_store, case, found)


def _store(case: str, found: Mapping[str, Sequence[_Found]], uow: UnitOfWork) -> None:
    current = {one.id: one for one in list_secrets(case, uow)}
    searches = {one.id: one for one in uow.find(SecretSearch, case=case)}
    submitted = {one.id for one in uow.find(Review, case=case, state=ReviewState.SUBMITTED)}
    changed = set()
    for item in list_files(case, uow) if current or searches else ():
        if item.id not in found:
            continue
        search = searches.get(item.id, SecretSearch(item.id, case, ()))
        done = current.keys() & set(search.secrets)
        origins = {one.origin for one in current.values()}.intersection(search.origins or ())
        undone = tuple(set(search.secrets) - current.keys())
        for hit in uow.find(SecretHit, item=item.id, secret=undone) if undone else ():
            _remove_hit(hit, uow)
            changed.add(item.document)
        for one in found[item.id]:
            if one.secret.id in current and search.lacks(one.secret):
                done.add(one.secret.id)
                is_words = one.secret.kind is SecretKind.WORDS
                origins.update(() if is_words else [one.secret.origin])
                if one.places and _add_hit(one, uow) and (is_words or item.document in submitted):
                    changed.add(item.document)
        write = uow.save if item.id in searches else uow.add
        write(replace(search, secrets=tuple(sorted(done)), origins=tuple(sorted(origins))))
    for document in changed:
        uow.save(uow.get(Review, document))  # an approval from an earlier look is then refused


def _add_hit(found: _Found, uow: UnitOfWork) -> bool:
    """Act on the places that no earlier search found, and return whether there are any."""
    secret, item = found.secret, found.item
    assert found.keys is not None
    key = _derive_id("hit", secret.id, item.id)
    known = uow.find(SecretHit, id=key)
    hit = (
        known[0]
        if known
        else SecretHit(key, item.case, secret.id, item.document, item.id, (), (), ())
    )
    new = [one for one in found.places if one not in hit.places]
    if not new:
        return False
    copies = [one for one in new if one.certain]
    marks: list[str] = []
    if secret.kind is SecretKind.WORDS:
        marks = _mark_words(found, found.keys.salt, uow)
    else:
        _withhold_copies(found, copies, uow)
    outdated = [
        one
        for one in (uow.find(Edition, document=item.document, state=LIVE) if copies else ())
        if concerns(secret, Audience.parse(one.audience), found.keys.register)
        and not is_as_approved(one, uow)
    ]
    withdraw_for_approval(outdated, uow)
    outdated += [e for e in uow.find(Edition, item=item.id) if e.withdrawn_for == secret.origin]
    (uow.save if known else uow.add)(
        replace(
            hit,
            found=tuple(".".join(map(str, one)) for one in found.places),
            marks=(*hit.marks, *marks),
            withdrawn=tuple(sorted({*hit.withdrawn, *(one.audience for one in outdated)})),
        )
    )
    return True


def _remove_hit(hit: SecretHit, uow: UnitOfWork) -> None:
    """Take back what an undone secret did; marks stay in a document that was sent on."""
    uow.remove(SecretHit, hit.id)
    for passage in uow.find(Passage, document=hit.document, item=hit.item, secret=hit.secret):
        uow.remove(Passage, passage.id)
    if hit.marks and uow.get(Review, hit.document).state is ReviewState.PROPOSED:
        for mark in uow.find(Proposal, id=hit.marks, state=ProposalState.ACCEPTED):
            uow.remove(Proposal, mark.id)


def _mark_words(found: _Found, salt: bytes, uow: UnitOfWork) -> list[str]:
    """Take out each place that nothing hides yet, and return the ids of the new marks.

    A decision to keep holds if it is newer than the secret or its document is still open; the
    second reader is then asked about it.
    """
    secret, item = found.secret, found.item
    is_open = uow.get(Review, item.document).state is ReviewState.PROPOSED
    columns = ("start", "end", "category", "detector")
    hidden = bytearray(len(found.text))
    for start, end, *kind in uow.tally(
        Proposal, columns, item=item.id, state=ProposalState.ACCEPTED
    ):
        if hides_from_everybody(*kind):
            hidden[start:end] = b"\1" * (end - start)
    added = []
    for mark in _copy_mark(
        found, [p[:2] for p in found.places if 0 in hidden[p.start : p.end]], salt, uow
    ):
        same = uow.find(Proposal, item=item.id, start=mark.start, end=mark.end)
        kept = [one.decided_at for one in same if one.state is ProposalState.REJECTED]
        if any(is_open or (at and at > secret.added_at) for at in kept):
            continue
        take_out = partial(
            replace,
            state=ProposalState.ACCEPTED,
            decided_by=secret.added_by,
            decided_at=secret.added_at,
        )
        for one in same:
            hides = hides_from_everybody(one.category, one.detector)
            uow.save(take_out(one if hides else replace(one, detector=BY_HAND, confidence=1.0)))
        if not same:
            uow.add(take_out(mark))
            added.append(mark.id)
    return added


def _copy_mark(
    found: _Found, places: Iterable[tuple[int, int]], salt: bytes, uow: UnitOfWork
) -> list[Proposal]:
    """Marks like the one that the officer took out, so that all get the same label."""
    secret, item = found.secret, found.item
    category = Category(secret.reason)
    marks = by_hand(item, found.text, places, category, category.replace("-", " "), salt)
    value = uow.get(CaseDecision, secret.origin).fingerprint
    for first in uow.find(
        Proposal, case=item.case, fingerprint=value, category=secret.reason,
        state=ProposalState.ACCEPTED, order_by="confidence", descending=True, limit=1,
    ):  # fmt: skip
        if first.candidates:  # who is meant was said of that one mention
            break
        detector = (
            first.detector if hides_from_everybody(first.category, first.detector) else BY_HAND
        )
        return [replace(m, label=first.label, entry=first.entry, detector=detector) for m in marks]
    return marks


def _withhold_copies(found: _Found, copies: Sequence[SecretPlace], uow: UnitOfWork) -> None:
    secret, item = found.secret, found.item
    withheld = [
        one
        for one in uow.find(Passage, document=item.document, version=item.version, repeat=False)
        if set(secret.audiences) <= set(one.audiences)
        and (
            secret.shown_to is None
            or set(one.shown_to or ()) <= {*secret.shown_to}
            or not names_relative(secret.audiences)
        )
    ]
    for start, end, _ in copies:
        if any(
            one.whole or (one.item == item.id and one.start <= start and end <= one.end)
            for one in withheld
        ):
            continue
        implied = (
            secret.document == item.document
            and end != WHOLE_FILE.end
            and is_repeated_exactly(found.words, found.text[start:end])
        )
        key = _derive_id("passage", secret.id, item.id, start)
        uow.remove(Passage, key)  # the words that were found before the whole file was
        uow.add(
            Passage(
                key, item.id, item.document, item.case, item.version, start, end, whole=False,
                audiences=secret.audiences, reason=secret.reason, withheld_by="",
                withheld_at=secret.added_at, secret=secret.id, repeat=True, implied=implied,
                shown_to=secret.shown_to,
            )
        )  # fmt: skip


def _derive_id(prefix: str, *parts: object) -> str:
    return f"{prefix}-{hashlib.sha256(repr(parts).encode()).hexdigest()[:32]}"
