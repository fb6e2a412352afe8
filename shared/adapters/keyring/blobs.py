"""The keyring over blob stores: one primary and any number of mirrors.

A record is written to every copy, the primary first, before it is acknowledged, and read from the
first copy that has it whole. The order of things makes erasure win over everything that races it:

* Erasing writes the tombstone first and removes the keys after it.
* Keeping looks for a tombstone, writes, and looks again; a key that came too late is erased by
  whoever kept it. Finding looks for a tombstone in every copy that answers.

So a copy that comes back from a backup gives nothing out once any other copy with the tombstone
answers, and ``reconcile`` erases it there. Copies have to be live, and no part of any backup.
"""

import secrets
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace
from hmac import compare_digest

from shared.adapters.keyring import record as layout
from shared.adapters.keyring.outages import WatchedCopy
from shared.adapters.keyring.record import Entry
from shared.adapters.keyring.snapshot_bucket import PROBES, SnapshotBucket
from shared.adapters.keyring.stores import ErasableBlobs
from shared.domain.errors import Corrupt, Invalid, Refused, Unavailable
from shared.ports.blobs import purge, unreadable
from shared.ports.keyring import Reconciled

Step = Callable[[str], None]
_TRIES = 3


def no_step(_name: str) -> None:
    """Pass the named point; tests put a crash here."""


class BlobKeyring:
    """The keyring port over ``primary`` and ``mirrors``.

    Without ``fills_new_mirrors``, a mirror that is empty although the keyring has cases counts as
    away. It may stand in for one that still holds keys, so it must not end a destruction.
    """

    def __init__(
        self,
        primary: ErasableBlobs,
        *mirrors: ErasableBlobs,
        step: Step = no_step,
        fills_new_mirrors: bool = True,
    ) -> None:
        numbered = {f"mirror-{number}": one for number, one in enumerate(mirrors, 1)}
        self._stores: Mapping[str, ErasableBlobs] = {"primary": primary, **numbered}
        self._step = step
        self._accepted = set(self._stores) if fills_new_mirrors else {"primary"}

    @property
    def copies(self) -> tuple[str, ...]:
        """The names of the copies, the primary first."""
        return tuple(self._stores)

    def away(self) -> tuple[str, ...]:
        """The names of the copies that cannot accept a key now."""
        return tuple(self.find_faults())

    def find_faults(self) -> dict[str, Unavailable | Corrupt]:
        """Try every copy, and return the error of each that cannot accept a key."""
        faults: dict[str, Unavailable | Corrupt] = {}
        for name in self._stores:
            try:
                self._probe(name)
            except (Unavailable, Corrupt) as error:
                faults[name] = error
        return faults

    def list_empty_copies(self) -> tuple[str, ...]:
        """Return the copies that answer, and show no key and no tombstone."""
        return tuple(name for name, places in self._list_each_copy().items() if not places)

    def find_unlisted(self) -> dict[str, Unavailable]:
        """Return the error of each copy that cannot be listed, without writing to any."""
        faults = {}
        for name, store in self._stores.items():
            try:
                any(store.keys(layout.CASES))
            except Unavailable as error:
                faults[name] = error
        return faults

    def find_incomplete(self) -> tuple[str, ...]:
        """Return the copies that answer, but lack a key or a tombstone or keep an erased key."""
        held = self._list_each_copy()
        places = {place for places_of_copy in held.values() for place in places_of_copy}
        graves = _graves(places)
        wanted = {(case, key_id) for case, key_id in places if not key_id or case not in graves}
        return tuple(name for name in held if held[name] != wanted)

    def find(self, case: str, key_id: str) -> bytes | None:
        """The record, from the first copy that has it whole; None: never kept, or erased."""
        if self.erased(case):
            return None
        found = self._first(case, key_id)
        return None if found is None else found.record

    def keep(self, case: str, key_id: str, record: bytes) -> bytes:
        """Keep a record in every copy and answer the one that counts: the first kept."""
        self._refuse_erased(case)
        first = self._first(case, key_id) or Entry(case, key_id, 0, record)
        # The primary is written first, and would be left with a key of no case if a mirror refused.
        for name in self.copies[1:]:
            with _needing_copy(name):
                self._probe(name)
        self._write(first)
        return first.record

    def replace(self, case: str, key_id: str, record: bytes) -> None:
        """Put a record in the place of the one kept, in every copy, each atomically."""
        self._refuse_erased(case)
        kept = self._first(case, key_id)
        if kept is None:
            raise Invalid("case-key-record-missing", "The keyring has no such key.", key=key_id)
        self._write(replace(kept, generation=kept.generation + 1, record=record))

    def erase(self, case: str) -> tuple[str, ...]:
        """Erase every key of a case for good; the copies where that is still outstanding."""
        outstanding = []
        for name, store in self._stores.items():
            try:
                self._check_answers(name)
                self._erase_in(name, store, case)
            except Unavailable, Corrupt:  # a copy that is broken must not save the others
                outstanding.append(name)
        return tuple(outstanding)

    def erased(self, case: str) -> bool:
        """Whether a copy that answers has the case's tombstone, whole or not."""
        return any(_present(store, layout.tombstone_place(case)) for store in self._stores.values())

    def cases(self) -> tuple[str, ...]:
        """Every case with a key in a copy that answers and no tombstone, in order."""
        places = self._places(layout.CASES)
        return tuple(sorted({case for case, key_id in places if key_id} - _graves(places)))

    def graves(self) -> frozenset[str]:
        """Every case with a tombstone in a copy that answers."""
        return frozenset(_graves(self._places(layout.CASES)))

    def find_unerased(self) -> frozenset[str]:
        """Every case with both a tombstone and a key in the copies that answer."""
        places = self._places(layout.CASES)
        return frozenset(_graves(places) & {case for case, key_id in places if key_id})

    def remove_tombstone(self, case: str) -> None:
        """Take a planted tombstone out of every copy; see the port."""
        for name, store in self._stores.items():
            with _needing_copy(name):
                store.erase(layout.tombstone_place(case))

    def ids(self, case: str) -> tuple[str, ...]:
        """The ids of a case's keys in the copies that answer, in order; none once erased."""
        places = self._places(layout.case_folder(case))
        if (case, "") in places:
            return ()
        return tuple(sorted(key_id for _, key_id in places))

    def find_reserved(self) -> dict[str, int]:
        """By series, the highest number that is reserved in any copy that answers."""
        return dict(sorted(self._read_names(layout.NUMBERS, layout.read_number)))

    def reserve(self, series: str, number: int) -> None:
        """Mark a number in every copy that answers; raises Unavailable if none does."""
        if len(self._spread_mark(series, number)) == len(self._stores):
            raise Unavailable("keyring-unavailable", "No copy of the keyring can be written to.")

    def reconcile(self) -> Reconciled:
        """Make the copies equal; see the port."""
        places = self._places(layout.CASES)
        graves = sorted(_graves(places))
        away = set(self.away())
        present = [store for name, store in self._stores.items() if name not in away]
        erased = 0
        for case in graves:
            if any(not self._is_clean(store, case) for store in present):
                away.update(self.erase(case))
                erased += 1
        mended = 0
        for case, key_id in sorted(places):
            if key_id and case not in graves:
                mended += self._mend(case, key_id, present)
        for series, number in self.find_reserved().items():
            away.update(self._spread_mark(series, number))
        for name, store in self._stores.items():
            try:
                store.erase_replaced()
            except Unavailable:
                away.add(name)
        return Reconciled(mended, erased, tuple(name for name in self._stores if name in away))

    # --- one copy -----------------------------------------------------------------------------

    def _probe(self, name: str) -> None:
        """List, write and delete where the keys lie: a read-only or full copy can be listed."""
        self._check_answers(name)
        # Each probe has its own name, because several processes may ask at once.
        store = self._stores[name]
        place = f"{_find_probe_folder(store)}probe-{secrets.token_hex(8)}"
        store.put(place, [b"probe"])
        purge(store, place)

    def _check_answers(self, name: str) -> None:
        """Raise Unavailable for a copy that cannot be listed, or is a mirror that is new."""
        any(self._stores[name].keys(layout.CASES))
        self._refuse_new_mirror(name)

    def _refuse_new_mirror(self, name: str) -> None:
        if name in self._accepted:
            return
        if any(layout.read_place(info.key) for info in self._stores[name].keys(layout.CASES)):
            self._accepted.add(name)
            return
        # One set of keys is no proof: a first start may have ended between two copies.
        if len({case for case, _ in self._places(layout.CASES)}) > 1:
            raise Unavailable(
                "blob-unavailable",
                "It is empty, although the site has cases. Put the real copy back. If this one "
                "is meant to be new, run lockgate make-buckets --new-copy.",
            )

    def _erase_in(self, name: str, store: ErasableBlobs, case: str) -> None:
        store.put(layout.tombstone_place(case), [layout.tombstone(case)])
        self._step(f"erase:{name}:marked")
        folder = f"{layout.case_folder(case)}keys/"
        for info in list(store.keys(folder)):
            store.erase(info.key)
            self._step(f"erase:{name}:one-gone")
        store.erase_leftovers(layout.marks(case))
        if any(store.keys(folder)):
            raise Unavailable("keyring-unavailable", "A key did not go. Try again.", copy=name)
        self._step(f"erase:{name}:done")

    def _write(self, entry: Entry) -> None:
        for name, store in self._stores.items():
            place = layout.key_place(entry.case, entry.key_id)
            with _needing_copy(name):
                self._refuse_new_mirror(name)
                store.put(place, [entry.to_bytes()])
            self._step(f"keep:{name}")
        if self.erased(entry.case):
            self.erase(entry.case)
            self._refuse_erased(entry.case)

    def _mend(self, case: str, key_id: str, stores: Sequence[ErasableBlobs]) -> int:
        """Bring a key's newest entry to the copies that answer and have another, or none."""
        best = self._newest(case, key_id)
        if best is None or self.erased(case):
            return 0
        mended = 0
        for store in stores:
            try:
                if _entry(store, case, key_id) != best:
                    store.put(layout.key_place(case, key_id), [best.to_bytes()])
                    mended += 1
            except Unavailable:
                continue  # named by the caller; mended the next time
        if self.erased(case):  # erased meanwhile: what was mended goes too
            self.erase(case)
        return mended

    def _is_clean(self, store: ErasableBlobs, case: str) -> bool:
        """Whether an answering copy has a whole tombstone and no key."""
        try:
            mark = store.read(layout.tombstone_place(case))
            keys = any(store.keys(f"{layout.case_folder(case)}keys/"))
        except Unavailable, Invalid:
            return False
        return compare_digest(mark, layout.tombstone(case)) and not keys

    # --- all copies ---------------------------------------------------------------------------

    def _first(self, case: str, key_id: str) -> Entry | None:
        """The entry of the first copy that has it whole; Unavailable if one might have it."""
        away: dict[str, Unavailable] = {}
        for name, store in self._stores.items():
            try:
                found = _entry(store, case, key_id)
            except Unavailable as error:
                away[name] = error
                continue
            if found is not None:
                return found
        if away:
            name = min(away, key=lambda one: unreadable(away[one]))  # waiting may bring that back
            facts = away[name].facts | {"copy": name}
            raise Unavailable(
                "keyring-unavailable", "A copy of the keyring does not answer.", **facts
            ) from away[name]
        return None

    def _newest(self, case: str, key_id: str) -> Entry | None:
        found = []
        for store in self._stores.values():
            try:
                entry = _entry(store, case, key_id)
            except Unavailable:
                continue
            found += [entry] if entry else []
        return max(found, key=lambda entry: entry.generation, default=None)

    def _spread_mark(self, series: str, number: int) -> list[str]:
        """Write a number's mark where it is missing; gives the copies that did not take it."""
        place, away = layout.number_place(series, number), []
        for name, store in self._stores.items():
            try:
                if not _present(store, place):
                    store.put(place, [place.encode()])
            except Unavailable:
                away.append(name)
        return away

    def _refuse_erased(self, case: str) -> None:
        if self.erased(case):
            raise Refused(
                "case-key-erased", "The keys of this case were erased for good.", case=case
            )

    def _places(self, prefix: str) -> set[tuple[str, str]]:
        """Case and key id of everything in the copies that answer; Unavailable if none does."""
        return self._read_names(prefix, layout.read_place)

    def _list_each_copy(self) -> dict[str, set[tuple[str, str]]]:
        """Return, for each copy that answers, the case and key id of everything in it."""
        held = {}
        for name, store in self._stores.items():
            try:
                places = [layout.read_place(info.key) for info in store.keys(layout.CASES)]
            except Unavailable:
                continue  # ``away`` names it
            held[name] = {place for place in places if place}
        return held

    def _read_names[Read](self, prefix: str, parse: Callable[[str], Read | None]) -> set[Read]:
        found: set[Read] = set()
        away = 0
        for store in self._stores.values():
            try:
                read = (parse(info.key) for info in store.keys(prefix))
                found |= {place for place in read if place}
            except Unavailable:
                away += 1
        if away == len(self._stores):
            raise Unavailable("keyring-unavailable", "No copy of the keyring answers.")
        return found


def _graves(places: set[tuple[str, str]]) -> set[str]:
    return {case for case, key_id in places if not key_id}


def _find_probe_folder(copy: ErasableBlobs) -> str:
    store = copy.store if isinstance(copy, WatchedCopy) else copy
    return PROBES if isinstance(store, SnapshotBucket) else layout.CASES


@contextmanager
def _needing_copy(name: str) -> Iterator[None]:
    """Turn one copy's failure into the keyring's, with the name of that copy."""
    try:
        yield
    except Unavailable as error:
        raise Unavailable(
            "keyring-unavailable", "A copy of the keyring does not answer. Try again.", copy=name
        ) from error


def _present(store: ErasableBlobs, place: str) -> bool:
    try:
        store.size(place)
    except Invalid, Unavailable:
        return False
    return True


def _entry(store: ErasableBlobs, case: str, key_id: str) -> Entry | None:
    """A copy's entry; None for none, and for one that stays damaged when read again."""
    for _ in range(_TRIES):  # what is replaced is overwritten, also under a reader
        try:
            return Entry.parse(store.read(layout.key_place(case, key_id)), case, key_id)
        except Invalid:
            return None
        except Corrupt:
            continue
    return None
