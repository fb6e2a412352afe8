"""Withholds the copies of a case's passages in its files, and withdraws editions that hold one.

Each file is searched once for each secret, so the work can be repeated or resumed at any point,
and a place that an officer then decides to show is not taken out again.
"""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Iterable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

from services.redaction.domain.passages import (
    LEFT_OUT,
    Passage,
    concerns,
    is_repeated_exactly,
    names_relative,
)
from services.redaction.domain.reader_notes import blank_pictures
from services.redaction.domain.records import (
    CaseRegister,
    Edition,
    Item,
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
from services.redaction.engine.secret_matching import FoldedText, SecretMatcher
from services.redaction.handlers.documents.case_files import (
    OPENED_AT_ONCE,
    SEARCHER,
    list_files_with_reviews,
    open_text,
)
from services.redaction.handlers.documents.decision_hashes import is_as_approved
from services.redaction.handlers.documents.stored_register import CaseSecrets, open_register
from services.redaction.handlers.documents.withdrawals import LIVE, withdraw_for_approval
from services.redaction.handlers.rules import case_secrets
from services.redaction.handlers.rules.secret_files import WHOLE_FILE, SecretFiles
from services.redaction.handlers.rules.secret_origins import list_withheld
from shared.domain.audience import Audience
from shared.domain.document_names import IMPROVEMENTS, REPORT
from shared.domain.errors import Corrupt
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.web.titles import titles_of

_MOST_ASKED = 50  # files, beyond which the whole case is asked for


@dataclass(frozen=True, slots=True)
class _Found:
    """The places of one secret, whose text is ``words``, in the ``text`` of one file."""

    secret: Secret
    words: str
    item: Item
    text: str
    places: Sequence[SecretPlace]
    keys: CaseSecrets | None


def list_unsearched(case: str, files: Iterable[Item], uow: UnitOfWork) -> dict[Item, list[Secret]]:
    """Those of the files that are not up to date, each with the passages that it lacks."""
    secrets, items = {one.id: one for one in list_withheld(case, uow)}, list(files)
    where: dict[str, Any] = (
        {"case": case} if len(items) > _MOST_ASKED else {"id": [one.id for one in items]}
    )
    done, due = {one.id: one for one in uow.find(SecretSearch, **where)}, {}
    for item in items if secrets or done else ():
        search = done.get(item.id) or SecretSearch(item.id, case, ())
        lacking = [one for one in secrets.values() if search.lacks(one)]
        if lacking or set(search.secrets) != secrets.keys():
            due[item] = lacking
    return due


def search_stored_files(
    case: str, due: Mapping[Item, Sequence[Secret]], units: UnitOfWorkFactory, vault: Vault
) -> Callable[[UnitOfWork], None]:
    """``search_files`` with their stored texts. A damaged file is left unsearched."""
    with ThreadPoolExecutor(OPENED_AT_ONCE) as pool:
        texts = {item: pool.submit(open_text, item, vault) for item in due if due[item]}
    damaged = [item for item, text in texts.items() if isinstance(text.exception(), Corrupt)]
    whole = {item: due[item] for item in due if item not in damaged}
    return search_files(case, whole, lambda item: texts[item].result(), units, vault)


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
            places = files.widen(one, item, within.text, places)
            if places and keys is None:
                with units() as uow:
                    record = uow.get(CaseRegister, case)
                keys = open_register(record, vault, SEARCHER)
            found[item.id].append(
                _Found(one, wordings[one.id].text, item, within.text, places, keys)
            )
    return partial(_store, case, found)


def _store(case: str, found: Mapping[str, Sequence[_Found]], uow: UnitOfWork) -> None:
    current = {one.id: one for one in list_withheld(case, uow)}
    searches = {one.id: one for one in uow.find(SecretSearch, id=tuple(found))}
    changed = set()
    for review, item in list_files_with_reviews(case, uow) if current or searches else ():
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
                origins.add(one.secret.origin)
                if one.places and _add_hit(one, uow) and review.state is ReviewState.SUBMITTED:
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
    if secret.reason == LEFT_OUT and _is_report(item, uow):
        copies = []  # its second reader is asked instead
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
            withdrawn=tuple(sorted({*hit.withdrawn, *(one.audience for one in outdated)})),
        )
    )
    return True


def _is_report(item: Item, uow: UnitOfWork) -> bool:
    return titles_of([item.document], uow)[item.document].purpose in {REPORT, IMPROVEMENTS}


def _remove_hit(hit: SecretHit, uow: UnitOfWork) -> None:
    """Take back what an undone secret did."""
    uow.remove(SecretHit, hit.id)
    for passage in uow.find(Passage, document=hit.document, item=hit.item, secret=hit.secret):
        uow.remove(Passage, passage.id)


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
