"""Case keys: random keys of each case, wrapped by the root key, kept in the keyring alone.

A case has two key sets (domain/key_sets.py): one for its source documents, made when the first of
them is sealed, and one for everything else. What is said of a case's keys here holds for each set.

The database says which keys a case has and in which state it is; the wrapped keys themselves lie in
the keyring, which no backup holds. A case has one current key, under which everything new is
sealed, and after a rotation the previous ones, under which sealed values stay readable.

A destroyed key is never made anew: a case that was erased stays erased (destruction.py).
"""

import threading
import time
from collections import OrderedDict
from collections.abc import Callable
from dataclasses import dataclass, replace

from services.storage.domain.key_sets import (
    case_of,
    is_source,
    is_sources,
    key_prefix,
    set_of_key,
    sources_of,
)
from services.storage.domain.records import CaseKey, KeyState
from services.storage.transparency.log import Log
from shared.crypto.framing import new_key
from shared.crypto.wrap import case_key_context
from shared.domain.errors import Corrupt, Invalid, Refused
from shared.domain.ids import new_id
from shared.ports.clock import Clock
from shared.ports.keyring import Keyring
from shared.ports.keys import Keys
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry

DIRECTORY = "directory"
"""The case id under which people and agencies that belong to no case are kept."""

HELD_KEYS = 256
HELD_SECONDS = 300.0


@dataclass(frozen=True, slots=True)
class OpenKey:
    """A case key ready for use, and its id. ``repr`` does not show the key."""

    id: str
    key: bytes

    def __repr__(self) -> str:
        return f"OpenKey({self.id})"


class Ring:
    """Case keys opened from the keyring, a few held in memory for a few minutes.

    Whoever asks has seen in the database that the case is not destroyed; that is asked each time
    and never held. May be shared between threads.
    """

    def __init__(
        self, keys: Keys, keyring: Keyring, now: Callable[[], float] = time.monotonic
    ) -> None:
        self.keys, self.keyring = keys, keyring
        self._now = now
        self._lock = threading.Lock()
        self._held: OrderedDict[tuple[str, str], tuple[float, OpenKey]] = OrderedDict()

    def make(self, key_set: str) -> tuple[str, str]:
        """A fresh key for a key set, wrapped and durably in the keyring; its id and the root key's.

        Raises Refused ``case-key-destroyed`` for an erased one, Unavailable.
        """
        key, key_id = new_key(), new_id(key_prefix(key_set))
        record = self.keys.wrap(key, case_key_context(key_set, key_id))
        try:
            self.keyring.keep(key_set, key_id, record)
            if self.keys.wrapped_by(record) != self.keys.root_id:  # a rotation may have missed it
                record = self.keys.wrap(key, case_key_context(key_set, key_id))
                self.keyring.replace(key_set, key_id, record)
        except Refused as error:
            raise destroyed(key_set) from error
        return key_id, self.keys.wrapped_by(record)

    def rewrap(self, key_set: str, key_id: str) -> bool:
        """Wrap a key of the set under the current root key; False when it is already, or erased.

        Raises Corrupt ``key-corrupt`` or ``case-key-lost``, and Unavailable.
        """
        context = case_key_context(key_set, key_id)
        try:
            record = self._record(key_set, key_id)
            if self.keys.wrapped_by(record) == self.keys.root_id:
                return False
            anew = self.keys.wrap(self.keys.unwrap(record, context), context)
            self.keyring.replace(key_set, key_id, anew)
        except Refused:
            return False  # erased meanwhile
        return True

    def open(self, case: str, key_id: str) -> OpenKey:
        """A key of the case, of whichever set.

        Raises Refused ``case-key-destroyed`` or ``sources-destroyed``, Corrupt ``key-corrupt`` or
        ``case-key-lost``, or Unavailable.
        """
        place = (set_of_key(case, key_id), key_id)
        with self._lock:
            since, held = self._held.get(place, (0.0, None))
        if held is not None and self._now() - since < HELD_SECONDS:
            return held
        opened = OpenKey(key_id, self._unwrap(*place))
        with self._lock:
            self._held[place] = (self._now(), opened)
            self._held.move_to_end(place)
            while len(self._held) > HELD_KEYS:
                self._held.popitem(last=False)
        return opened

    def let_go(self) -> None:
        """Hold no key longer than a few minutes; to be called regularly."""
        with self._lock:
            over = self._now() - HELD_SECONDS
            for place in [place for place, (since, _) in self._held.items() if since <= over]:
                del self._held[place]

    def forget(self, case: str) -> None:
        """Hold no key of a case any longer."""
        with self._lock:
            for place in [place for place in self._held if case_of(place[0]) == case_of(case)]:
                del self._held[place]

    def _unwrap(self, key_set: str, key_id: str) -> bytes:
        record = self._record(key_set, key_id)
        try:
            return self.keys.unwrap(record, case_key_context(key_set, key_id))
        except Corrupt:
            again = self._record(key_set, key_id)
            if again == record:
                raise
            # a rotation of the root replaced it and retired the old root key in between
            return self.keys.unwrap(again, case_key_context(key_set, key_id))

    def _record(self, key_set: str, key_id: str) -> bytes:
        record = self.keyring.find(key_set, key_id)
        if record is None:
            for one in (case_of(key_set), key_set):
                if self.keyring.erased(one):
                    raise destroyed(one)
            raise Corrupt(
                "case-key-lost",
                "The keyring does not have a key that the database names.",
                case=case_of(key_set),
                key=key_id,
            )
        return record


def keep(uow: UnitOfWork, log: Log, clock: Clock, key_set: str, key_id: str, root_id: str) -> None:
    """Make a key the key set's, unless it has one already, destroyed or not.

    Raises Refused ``case-key-destroyed`` for the source documents of a destroyed case.
    """
    if is_sources(key_set):
        active(uow, case_of(key_set))
    if uow.find(CaseKey, id=key_set):
        return
    uow.add(
        CaseKey(
            id=key_set,
            key_id=key_id,
            previous=(),
            root_id=root_id,
            state=KeyState.ACTIVE,
            held=False,
            created_at=clock.now(),
        )
    )
    facts = {"key": key_id, "root": root_id}
    entry = LogEntry(f"case-key:{key_set}", "case-key.created", case_of(key_set), facts)
    log.append(uow, entry)


def known(uow: UnitOfWork, key_set: str) -> CaseKey:
    """What is kept of a key set, destroyed or not; raises Invalid ``case-key-missing``."""
    found = uow.find(CaseKey, id=key_set)
    if not found:
        raise _missing(key_set)
    return found[0]


def active(uow: UnitOfWork, key_set: str) -> CaseKey:
    """A key set that can be used.

    Raises Refused ``case-key-destroyed`` or, where only they are gone, ``sources-destroyed``;
    Invalid ``case-key-missing``.
    """
    found = _active(uow, key_set)
    if found is None:
        raise _missing(key_set)
    return found


def for_kind(uow: UnitOfWork, case: str, kind: str, document: str = "") -> CaseKey | None:
    """The key set that seals objects of a kind; None for sources before the first of them.

    Raises as ``active`` does.
    """
    return _active(uow, sources_of(case)) if is_source(kind, document) else active(uow, case)


def of_key(uow: UnitOfWork, case: str, key_id: str) -> CaseKey:
    """The key set that a key belongs to, or would if it were genuine; raises as ``active``."""
    return active(uow, set_of_key(case, key_id))


def _active(uow: UnitOfWork, key_set: str) -> CaseKey | None:
    """A key set in use, None where there is none; without its case's keys none is."""
    case = case_of(key_set)
    rows = {row.id: row for row in uow.find(CaseKey, id=sorted({case, key_set}))}
    if case not in rows:
        raise _missing(case)
    for one in (case, key_set):
        if one in rows and rows[one].state is not KeyState.ACTIVE:
            raise destroyed(one)
    return rows.get(key_set)


def _missing(key_set: str) -> Invalid:
    case = case_of(key_set)
    return Invalid("case-key-missing", "There is no key for this case.", case=case)


def destroyed(key_set: str) -> Refused:
    """What is answered for a key set whose keys are gone, or going."""
    if is_sources(key_set):
        return Refused(
            "sources-destroyed",
            "The source documents of this case were destroyed. Its own record is kept.",
            case=case_of(key_set),
        )
    return Refused(
        "case-key-destroyed",
        "The key of this case was destroyed, so nothing in it can be read.",
        case=key_set,
    )


def hold(
    uow: UnitOfWork, log: Log, case: str, *, held: bool, person: str, reason: str = ""
) -> None:
    """Set or lift a legal hold; setting what is set does nothing.

    Raises Refused ``case-key-destroyed`` and Invalid ``case-key-missing``.
    """
    record = active(uow, case)
    if record.held is held:
        return
    uow.save(replace(record, held=held))
    kind = "case.held" if held else "case.hold-lifted"
    facts = {"actor": person, "reason": reason} if reason else {"actor": person}
    log.append(uow, LogEntry(new_id("hold"), kind, case, facts))
