"""Withholds the copies of a case's passages in its files.

Each file is searched once for each secret, so the work can be repeated or resumed at any point,
and a place that an officer then decides to show is not taken out again.
"""

import hashlib
from collections.abc import Callable, Iterable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

from services.redaction.domain.reading.reader_notes import blank_pictures
from services.redaction.domain.records import (
    CaseRegister,
    Item,
    Review,
    ReviewState,
)
from services.redaction.domain.withholding.secret_records import (
    Secret,
    SecretHit,
    SecretKind,
    SecretPlace,
    SecretSearch,
)
from services.redaction.domain.withholding.withheld import (
    LEFT_OUT,
    Passage,
    is_asked_afresh,
    is_repeated_exactly,
    names_relative,
)
from services.redaction.engine.withholding.secret_matching import (
    FoldedText,
    SecretMatcher,
    make_matcher,
)
from services.redaction.handlers.documents.case_files import (
    OPENED_AT_ONCE,
    SEARCHER,
    list_files_with_reviews,
    open_text,
)
from services.redaction.handlers.documents.register.stored_register import (
    CaseSecrets,
    open_register,
)
from services.redaction.handlers.rules.withholding import case_secrets
from services.redaction.handlers.rules.withholding.secret_files import WHOLE_FILE, SecretFiles
from services.redaction.handlers.rules.withholding.secret_origins import list_withheld
from shared.domain.document_names import IMPROVEMENTS, REPORT
from shared.domain.errors import Corrupt
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.web.titles import titles_of

_MOST_ASKED = 50  # files: for more than these, the rows of the whole case are fetched


@dataclass(frozen=True, slots=True)
class _Found:
    """The places of one secret, whose text is ``words``, in the ``text`` of one file.

    ``keys`` holds the case's register. It is opened only once some place has been found.
    """

    secret: Secret
    words: str
    item: Item
    text: str
    places: Sequence[SecretPlace]
    keys: CaseSecrets | None
    is_by_hashes: bool


def list_unsearched(case: str, files: Iterable[Item], uow: UnitOfWork) -> dict[Item, list[Secret]]:
    """Return the files that are not up to date, each with the secrets to search it for.

    The list is empty for a file that only has to forget a secret that was undone.
    """
    secrets = {secret.id: secret for secret in list_withheld(case, uow)}
    items = list(files)
    where: dict[str, Any] = {"id": [item.id for item in items]}
    if len(items) > _MOST_ASKED:
        where = {"case": case}
    searches = {search.id: search for search in uow.find(SecretSearch, **where)}
    if not secrets and not searches:
        return {}

    due = {}
    for item in items:
        search = searches.get(item.id, SecretSearch(item.id, case, ()))
        lacking = [secret for secret in secrets.values() if search.lacks(secret)]
        if lacking or set(search.secrets) != secrets.keys():
            due[item] = lacking
    return due


def search_stored_files(
    case: str, due: Mapping[Item, Sequence[Secret]], units: UnitOfWorkFactory, vault: Vault
) -> Callable[[UnitOfWork], None]:
    """Call ``search_files`` with the files' stored texts. A damaged file is left unsearched."""
    with ThreadPoolExecutor(OPENED_AT_ONCE) as pool:
        texts = {item: pool.submit(open_text, item, vault) for item in due if due[item]}
    damaged = {item for item, text in texts.items() if isinstance(text.exception(), Corrupt)}
    undamaged = {item: secrets for item, secrets in due.items() if item not in damaged}
    return search_files(case, undamaged, lambda item: texts[item].result(), units, vault)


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
    secrets_by_id = {secret.id: secret for wanted in due.values() for secret in wanted}
    secrets = list(secrets_by_id.values())
    wordings = case_secrets.open_wordings(secrets, units, vault)
    matchers = {secret.id: make_matcher(secret, wordings[secret.id]) for secret in secrets}
    files = SecretFiles(units, vault, new)
    keys = None
    found_by_file: dict[str, list[_Found]] = {item.id: [] for item in due}

    # ``SecretFiles.widen`` must see a file before the files inside it, whose paths are longer.
    for item in sorted(due, key=lambda item: len(item.path)):
        if not due[item]:
            continue
        folded = FoldedText(blank_pictures(get_text(item)))
        for secret in due[item]:
            words = wordings[secret.id].text
            places = _find_by_words(secret, words, matchers[secret.id], item, folded)
            places = files.widen(secret, item, folded.text, places)
            if places and keys is None:
                with units() as uow:
                    record = uow.get(CaseRegister, case)
                keys = open_register(record, vault, SEARCHER)
            is_by_hashes = wordings[secret.id].hashes is not None
            found = _Found(secret, words, item, folded.text, places, keys, is_by_hashes)
            found_by_file[item.id].append(found)
    return partial(_store, case, found_by_file)


def _find_by_words(
    secret: Secret, words: str, matcher: SecretMatcher, item: Item, folded: FoldedText
) -> list[SecretPlace]:
    """Return the places at which a file holds or resembles a secret's ``words``."""
    is_own_file = secret.kind is SecretKind.FILE and secret.document == item.document
    if is_own_file and folded.text in words:
        # All of this file is part of the secret, so there is nothing to align.
        if not folded.text:
            return []
        return [SecretPlace(0, len(folded.text))]
    return matcher.find_places(folded)


def _store(case: str, found_by_file: Mapping[str, Sequence[_Found]], uow: UnitOfWork) -> None:
    """Store a search's outcome. The secrets are listed again: they may have changed meanwhile."""
    secrets = {secret.id: secret for secret in list_withheld(case, uow)}
    searches = {search.id: search for search in uow.find(SecretSearch, id=tuple(found_by_file))}
    if not secrets and not searches:
        return

    changed_documents = set()
    for review, item in list_files_with_reviews(case, uow):
        if item.id not in found_by_file:
            continue
        search = searches.get(item.id, SecretSearch(item.id, case, ()))

        for hit in _list_undone_hits(search, secrets, uow):
            _remove_hit(hit, uow)
            changed_documents.add(item.document)

        fresh = [
            found
            for found in found_by_file[item.id]
            if found.secret.id in secrets and search.lacks(found.secret)
        ]
        for found in fresh:
            has_new_places = _add_hit(found, uow)
            if has_new_places and review.state is ReviewState.SUBMITTED:
                changed_documents.add(item.document)

        search = _update_search(search, secrets, [found.secret for found in fresh])
        write = uow.save if item.id in searches else uow.add
        write(search)

    for document in changed_documents:
        uow.save(uow.get(Review, document))  # An approval from an earlier look is then refused.


def _list_undone_hits(
    search: SecretSearch, secrets: Mapping[str, Secret], uow: UnitOfWork
) -> list[SecretHit]:
    """Return a file's hits of the secrets that the case has stopped withholding."""
    undone = tuple(set(search.secrets) - secrets.keys())
    if not undone:
        return []
    return uow.find(SecretHit, item=search.id, secret=undone)


def _update_search(
    search: SecretSearch, secrets: Mapping[str, Secret], searched_now: Sequence[Secret]
) -> SecretSearch:
    """Return the record of a file's search with ``searched_now``, and without what was undone."""
    searched_for = secrets.keys() & set(search.secrets)
    origins = {secret.origin for secret in secrets.values()}.intersection(search.origins or ())
    for secret in searched_now:
        searched_for.add(secret.id)
        origins.add(secret.origin)
    return replace(search, secrets=tuple(sorted(searched_for)), origins=tuple(sorted(origins)))


def _add_hit(found: _Found, uow: UnitOfWork) -> bool:
    """Act on the places that no earlier search found, and return whether there are any."""
    if not found.places:
        return False
    secret, item = found.secret, found.item
    assert found.keys is not None
    hit_id = _derive_id("hit", secret.id, item.id)
    stored = uow.find(SecretHit, id=hit_id)
    if stored and found.is_by_hashes:
        # The source was destroyed since. Hashes would place the same copies a little differently,
        # which would close approved copies for nothing.
        return False
    if stored:
        hit = stored[0]
    else:
        hit = SecretHit(
            hit_id, item.case, secret.id, item.document, item.id, found=(), marks=(), withdrawn=()
        )
    new_places = [place for place in found.places if place not in hit.places]
    if not new_places:
        return False

    copies = [place for place in new_places if place.certain]
    if secret.reason == LEFT_OUT and _is_report(item, uow):
        copies = []  # A report may tell what was only left out, so its second reader is asked.
    _withhold_copies(found, copies, uow)

    hit = replace(
        hit,
        found=tuple(f"{place.start}.{place.end}.{place.match}" for place in found.places),
    )
    if stored:
        uow.save(hit)
    else:
        uow.add(hit)
    return True


def _is_report(item: Item, uow: UnitOfWork) -> bool:
    return titles_of([item.document], uow)[item.document].purpose in {REPORT, IMPROVEMENTS}


def _remove_hit(hit: SecretHit, uow: UnitOfWork) -> None:
    """Remove the hit of a secret that was undone, and the passages that it withheld."""
    uow.remove(SecretHit, hit.id)
    for passage in uow.find(Passage, document=hit.document, item=hit.item, secret=hit.secret):
        uow.remove(Passage, passage.id)


def _withhold_copies(found: _Found, copies: Sequence[SecretPlace], uow: UnitOfWork) -> None:
    """Withhold each copy of a secret, unless a person has already withheld as much there."""
    secret, item = found.secret, found.item
    chosen = uow.find(Passage, document=item.document, version=item.version, repeat=False)
    # A lost passage covers its document only until an officer has looked, so it spares no copy.
    chosen = [passage for passage in chosen if not passage.lost]
    as_strict = [passage for passage in chosen if _is_as_strict(passage, secret)]
    is_chosen_here = any(passage.secret_id == secret.id for passage in chosen)
    for copy in copies:
        if any(_covers(passage, item, copy) for passage in as_strict):
            continue
        implied = (
            is_chosen_here
            and copy.end != WHOLE_FILE.end
            and is_repeated_exactly(found.words, found.text[copy.start : copy.end])
        )
        repeat = Passage(
            id=_derive_id("passage", secret.id, item.id, copy.start),
            item=item.id,
            document=item.document,
            case=item.case,
            version=item.version,
            start=copy.start,
            end=copy.end,
            whole=False,
            audiences=secret.audiences,
            reason=secret.reason,
            withheld_by="",
            withheld_at=secret.added_at,
            secret=secret.id,
            repeat=True,
            implied=implied,
            shown_to=secret.shown_to,
            for_request=secret.for_request,
        )
        # Words at the start of a file may have been found before the whole file was.
        uow.remove(Passage, repeat.id)
        uow.add(repeat)


def _is_as_strict(passage: Passage, secret: Secret) -> bool:
    """Return whether a passage is withheld from everybody from whom the secret is."""
    if not set(secret.audiences) <= set(passage.audiences):
        return False
    if is_asked_afresh(passage) and not is_asked_afresh(secret):
        return False  # A subject access requester would read it.
    if secret.shown_to is None or not names_relative(secret.audiences):
        return True
    return set(passage.shown_to or ()) <= set(secret.shown_to)


def _covers(passage: Passage, item: Item, place: SecretPlace) -> bool:
    if passage.whole:
        return True
    return passage.item == item.id and passage.start <= place.start and place.end <= passage.end


def _derive_id(prefix: str, *parts: object) -> str:
    return f"{prefix}-{hashlib.sha256(repr(parts).encode()).hexdigest()[:32]}"
