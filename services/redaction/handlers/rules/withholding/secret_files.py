"""What a withheld passage takes with it: its notes, the files inside it, and identical files.

Files are identical when their bytes are, whichever release read them and wherever they are packed.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from functools import cache

from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.anchored import list_anchored
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.parts import Range, find_parts_inside
from services.redaction.domain.records import Item, Review
from services.redaction.domain.withholding.secret_records import Secret, SecretPlace
from services.redaction.domain.withholding.withheld import TO_THE_END, Passage
from services.redaction.handlers.documents.case_files import SEARCHER
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.handlers.rules.withholding.secret_origins import find_origins
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.sealed.sealed_text import ignore_destroyed_key

WHOLE_FILE = SecretPlace(0, TO_THE_END)
_WHOLE_RANGE = (WHOLE_FILE.start, WHOLE_FILE.end)


def _list_carried_from(passage: Passage, uow: UnitOfWork) -> Iterator[Passage]:
    """Yield the same withholding of the whole document in this version and each one before.

    Each version has other bytes, and a file that is identical to any of them is withheld.
    Releases up to 0.5.0 gave the withholding a new secret's id in each version.
    """
    document = passage.document
    visited = set()
    while document and document not in visited:
        visited.add(document)
        for earlier in uow.find(
            Passage, document=document, whole=True, withheld_at=passage.withheld_at
        ):
            if earlier.audiences == passage.audiences:
                yield earlier
        review = uow.get(Review, document)
        # ``carried_from`` is None if an earlier release read the document.
        document = review.replaces if review.carried_from is None else review.carried_from


def _overlaps_any(start: int, end: int, ranges: Iterable[Range]) -> bool:
    return any(start < other_end and other_start < end for other_start, other_end in ranges)


class SecretFiles:
    """One search's view of a case's files. ``new`` are the files of a document not yet stored."""

    def __init__(self, units: UnitOfWorkFactory, vault: Vault, new: Sequence[Item] = ()) -> None:
        self._units = units
        self._vault = vault
        self._new = new
        self._get_hash = cache(lambda item: vault.describe(item.object).sha256)
        self._get_files = cache(self._load_files)
        self._get_withheld_ranges = cache(self._find_withheld_ranges)
        # By a secret's id, the files that lie inside a copy of it, such as an email's attachments.
        self._files_inside: dict[str, set[str]] = defaultdict(set)

    def widen(
        self, secret: Secret, item: Item, text: str, places: Sequence[SecretPlace]
    ) -> list[SecretPlace]:
        """Return all places of a secret in a file, given the ``places`` found by its words.

        Call it for a file before the files inside it, because it notes which of those go too.
        """
        if item.id in self._files_inside[secret.id]:
            return [WHOLE_FILE]
        withheld_ranges = self._get_withheld_ranges(secret).get(self._get_hash(item), [])
        if _WHOLE_RANGE in withheld_ranges:
            return [WHOLE_FILE]

        copies = [(place.start, place.end) for place in places if place.certain]
        if copies:
            inside = self._list_files_inside(item, copies)
            self._files_inside[secret.id].update(file.id for file in inside)

        # An identical file loses the same ranges, even where their words were not recognised.
        missed = [
            (start, end) for start, end in withheld_ranges if not _overlaps_any(start, end, copies)
        ]
        found = [place for place in places if not _overlaps_any(place.start, place.end, missed)]
        for start, end in missed:
            if start < len(text):
                found.append(SecretPlace(start, min(end, len(text))))
        return sorted(self._add_notes(item, found, [*withheld_ranges, *copies]))

    def _add_notes(
        self, item: Item, places: list[SecretPlace], hidden: Sequence[Range]
    ) -> list[SecretPlace]:
        """Return the places with the footnotes and comments that belong to the hidden ranges."""
        if not hidden:
            return places
        reading = self._open_reading(item)
        if not reading:
            return places
        notes = list_anchored(reading, hidden)
        # A note is withheld whole, so a doubt inside it needs no question.
        covered = Covered(notes)
        kept = [
            place
            for place in places
            if place.certain or not covered.touches(place.start, place.end)
        ]
        return kept + [SecretPlace(start, end) for start, end in notes]

    def _find_withheld_ranges(self, secret: Secret) -> dict[str, list[Range]]:
        """Return, by the hash of a file, what any version of the secret's document withheld."""
        ranges_by_hash: dict[str, list[Range]] = defaultdict(list)
        for passage in self._list_passages(secret):
            files = self._get_files(passage.document, passage.version)
            if passage.whole:
                whole_files = files
            else:
                item = next(file for file in files if file.id == passage.item)
                ranges_by_hash[self._get_hash(item)].append((passage.start, passage.end))
                whole_files = self._list_files_inside(item, [(passage.start, passage.end)])
            for file in whole_files:
                ranges_by_hash[self._get_hash(file)].append(_WHOLE_RANGE)
        return ranges_by_hash

    def _list_passages(self, secret: Secret) -> list[Passage]:
        """Return the secret's passage in each version of its document that has its words."""
        with self._units() as uow:
            passages = find_origins((secret.id, secret.origin), uow)
            passages += uow.find(Passage, case=secret.case, secret=secret.id, repeat=False)
            whole_documents = [passage for passage in passages if passage.whole]
            for passage in whole_documents:
                passages.extend(_list_carried_from(passage, uow))
        placed = {passage.id: passage for passage in passages if not passage.lost}
        return list(placed.values())

    def _list_files_inside(self, item: Item, ranges: Sequence[Range]) -> list[Item]:
        """Return the files inside some ranges of a file, at any depth.

        If the file cannot be opened, nobody can say where they lie, so all of them are returned.
        """
        prefix = f"{item.path}."
        # Below the path "1", the file "1.3.2" belongs to part 3.
        part_numbers = {
            file: int(file.path.removeprefix(prefix).partition(".")[0])
            for file in self._get_files(item.document, item.version)
            if file.path.startswith(prefix)
        }
        if not part_numbers or _WHOLE_RANGE in ranges:
            return list(part_numbers)
        reading = self._open_reading(item)
        if not reading:
            return list(part_numbers)
        parts_inside = find_parts_inside(reading, set(part_numbers.values()), ranges)
        return [file for file, number in part_numbers.items() if number in parts_inside]

    def _load_files(self, document: str, version: int) -> Iterable[Item]:
        new = [file for file in self._new if file.document == document and file.version == version]
        if new:
            return new
        with self._units() as uow:
            return uow.find(Item, document=document, version=version)

    def _open_reading(self, item: Item) -> Reading | None:
        """Return the file's reading, or None if it has none or was destroyed."""
        if item.reading:
            with ignore_destroyed_key():
                return open_reading(item, self._vault, SEARCHER)
        return None
