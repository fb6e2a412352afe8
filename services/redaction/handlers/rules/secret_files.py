"""What a withheld passage takes with it: its notes, the files inside it, and identical files.

Files are identical when their bytes are, whichever release read them and wherever they are packed.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from functools import cache
from itertools import starmap

from services.redaction.domain.anchored import list_anchored
from services.redaction.domain.decisions import Covered
from services.redaction.domain.parts import Range, find_parts_inside
from services.redaction.domain.passages import TO_THE_END, Passage
from services.redaction.domain.reading import Reading
from services.redaction.domain.records import Item, Review
from services.redaction.domain.secret_records import Secret, SecretPlace
from services.redaction.handlers.documents.case_files import SEARCHER
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.handlers.rules.secret_origins import find_origins
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.sealed_text import ignore_destroyed_key

WHOLE_FILE = SecretPlace(0, TO_THE_END)


def _list_carried_from(passage: Passage, uow: UnitOfWork) -> Iterator[Passage]:
    """The same withholding of the whole document in each version before, whose bytes differ."""
    document, passed = passage.document, set()
    while document and document not in passed:
        passed.add(document)
        same = uow.find(Passage, document=document, whole=True, withheld_at=passage.withheld_at)
        yield from (one for one in same if one.audiences == passage.audiences)
        review = uow.get(Review, document)
        document = review.replaces if review.carried_from is None else review.carried_from


class SecretFiles:
    """One search's view of a case's files. ``new`` are the files of a document not yet stored."""

    def __init__(self, units: UnitOfWorkFactory, vault: Vault, new: Sequence[Item] = ()) -> None:
        self._units, self._vault, self._new = units, vault, new
        self._hash = cache(lambda item: vault.describe(item.object).sha256)
        self._list_tree = cache(self._load_tree)
        self._get_withheld = cache(self._find_withheld)
        self._inside: dict[str, set[str]] = defaultdict(set)

    def widen(
        self, secret: Secret, item: Item, text: str, places: Sequence[SecretPlace]
    ) -> list[SecretPlace]:
        """The places of a secret in a file, given those found by its words.

        To be asked of a file before the files inside it.
        """
        if item.id in self._inside[secret.id]:
            return [WHOLE_FILE]
        ranges = self._get_withheld(secret).get(self._hash(item), [])
        if WHOLE_FILE[:2] in ranges:
            return [WHOLE_FILE]
        copies = [one[:2] for one in places if one.certain]
        missed = [(a, b) for a, b in ranges if not any(a < end and at < b for at, end in copies)]
        if copies:
            self._inside[secret.id].update(one.id for one in self._list_inside(item, copies))
        kept = [p for p in places if not any(a < p.end and p.start < b for a, b in missed)]
        found = [*kept, *(SecretPlace(a, min(b, len(text))) for a, b in missed if a < len(text))]
        hidden = [*ranges, *copies]
        if hidden and (reading := self._open(item)):
            notes = list_anchored(reading, hidden)
            found = [p for p in found if p.certain or not Covered(notes).touches(p.start, p.end)]
            found += starmap(SecretPlace, notes)
        return sorted(found)

    def _find_withheld(self, secret: Secret) -> dict[str, list[Range]]:
        """By the hash of a file, what any version of the secret's document withheld of it."""
        with self._units() as uow:
            chosen = find_origins((secret.id, secret.origin), uow)
            chosen += uow.find(Passage, case=secret.case, secret=secret.id, repeat=False)
            chosen += [old for one in chosen if one.whole for old in _list_carried_from(one, uow)]
        found: dict[str, list[Range]] = defaultdict(list)
        for passage in {one.id: one for one in chosen if not one.lost}.values():
            whole = tree = self._list_tree(passage.document, passage.version)
            if not passage.whole:
                item = next(one for one in tree if one.id == passage.item)
                found[self._hash(item)].append((passage.start, passage.end))
                whole = self._list_inside(item, [(passage.start, passage.end)])
            for one in whole:
                found[self._hash(one)].append(WHOLE_FILE[:2])
        return found

    def _list_inside(self, item: Item, ranges: Sequence[Range]) -> list[Item]:
        """The files inside some ranges of a file, at any depth; all, if it cannot be opened."""
        below = {
            one: int(one.path.removeprefix(f"{item.path}.").partition(".")[0])
            for one in self._list_tree(item.document, item.version)
            if one.path.startswith(f"{item.path}.")
        }
        if below and WHOLE_FILE[:2] not in ranges and (reading := self._open(item)):
            numbers = find_parts_inside(reading, set(below.values()), ranges)
            return [one for one, number in below.items() if number in numbers]
        return list(below)

    def _load_tree(self, document: str, version: int) -> Iterable[Item]:
        if new := [one for one in self._new if (one.document, one.version) == (document, version)]:
            return new
        with self._units() as uow:
            return uow.find(Item, document=document, version=version)

    def _open(self, item: Item) -> Reading | None:
        with ignore_destroyed_key():
            return open_reading(item, self._vault, SEARCHER) if item.reading else None
        return None
