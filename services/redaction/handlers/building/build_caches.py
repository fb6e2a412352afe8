"""What earlier editions of a file have built and proved, sealed under the key of its reading.

Each proved edition adds one object with what was new in it, numbered on from the last. No row
refers to them, and other code or another resolution starts a series of its own, so none of them can
be out of date. They go when the source documents are destroyed.
"""

import hashlib
import json
import os
import threading
import zlib
from collections.abc import Collection, Iterator
from importlib import metadata
from pathlib import Path
from typing import Self

from services.redaction.domain.records import Item
from services.redaction.handlers.documents.reviews import reading_context
from services.redaction.handlers.reading.sealed_caches import ignore_damaged_cache
from shared.domain.errors import Invalid
from shared.ports.vault import Actor, Vault
from shared.system.syscalls import create_memfd

_ROOT = Path(__file__).resolve().parents[4]
_CODE = ("services/redaction/**/*.py", "shared/**/*.py")
_LIBRARIES = ("numpy", "opencv-python-headless", "pillow", "pypdfium2", "typst")
_LENGTH = 8  # bytes at the end of an object that say how long its index is
_PIECE = 1 << 20
_WORTH_WAITING = 4  # one in so many of the pages that an edition needs are being built

_turns = threading.Condition()
_building: dict[SealedBuildCache, frozenset[str]] = {}


class SealedBuildCache:
    """The ``BuildCache`` of one edition while it is built; ``proofs`` is the verifier's memo.

    Nothing is kept unless ``keep`` is called. A damaged object is logged and passed over.
    """

    def __init__(self, item: Item, dpi: int, vault: Vault, actor: Actor) -> None:
        self.proofs: dict[str, str] = {}
        self._name = f"{item.reading}.built{_CODE_DIGEST}-{dpi}"
        self._item, self._vault, self._actor = item, vault, actor
        self._next = 0
        self._sealed_proofs: set[str] = set()
        self._places: dict[str, tuple[int, int]] = {}
        self._fetched_size = 0
        self._file = os.fdopen(create_memfd("built"), "w+b")

    def __enter__(self) -> Self:
        """Itself."""
        return self

    def __exit__(self, *_: object) -> None:
        """Forgets, and lets those go on who wait for these pages."""
        self._file.close()
        with _turns:
            _building.pop(self, None)
            _turns.notify_all()

    def fetch(self, keys: Collection[str]) -> Collection[str]:
        """Those of the keys that were built. Waits while another thread builds many of the rest."""
        missing = frozenset(keys)
        while True:
            missing = self._load(missing)
            with _turns:
                if not self._is_being_built(missing):
                    _building[self] = missing
                    self._fetched_size = self._file.seek(0, os.SEEK_END)
                    return set(keys) - missing
                _turns.wait()

    def get(self, key: str) -> bytes:
        """What was built under a key that was fetched."""
        at, size = self._places[key]
        self._file.seek(at)
        return self._file.read(size)

    def put(self, key: str, built: bytes) -> None:
        """Hold what was built, until ``keep``."""
        self._places[key] = self._file.seek(0, os.SEEK_END), self._file.write(built)

    def keep(self) -> None:
        """Seal what is new, for the editions to come."""
        start = self._fetched_size
        places = {key: (at - start, n) for key, (at, n) in self._places.items() if at >= start}
        proofs = {key: one for key, one in self.proofs.items() if key not in self._sealed_proofs}
        if not places and not proofs:
            return
        # The log has each object's digest, which must not confirm a guess at its content.
        index = zlib.compress(json.dumps([places, proofs, os.urandom(16).hex()]).encode(), 1)
        taken = False

        def list_chunks() -> Iterator[bytes]:
            nonlocal taken
            taken = True
            self._file.seek(start)
            yield from iter(lambda: self._file.read(_PIECE), b"")
            yield index + len(index).to_bytes(_LENGTH)

        # Where the number is in use, the vault takes no chunk. At a tie one of the two is lost.
        while not taken:
            name, self._next = f"{self._name}.{self._next}", self._next + 1
            self._vault.seal(name, reading_context(self._item), list_chunks(), self._actor)

    def _is_being_built(self, missing: frozenset[str]) -> bool:
        return any(
            _WORTH_WAITING * len(missing & keys) >= len(missing) > 0
            for other, keys in _building.items()
            if other._name == self._name  # noqa: SLF001
        )

    def _load(self, missing: frozenset[str]) -> frozenset[str]:
        """Take in the objects that are new since the last call; the keys that are still missing."""
        while True:
            try:
                with ignore_damaged_cache(self._item):
                    self._take(f"{self._name}.{self._next}", missing)
            except Invalid as refusal:
                if refusal.code != "object-missing":
                    raise
                return missing.difference(self._places)
            self._next += 1

    def _take(self, name: str, wanted: frozenset[str]) -> None:
        sealed = self._vault.open(name, reading_context(self._item), self._actor)
        end = sealed.size - _LENGTH
        size = int.from_bytes(sealed.read_at(end, _LENGTH))
        places, proofs, _ = json.loads(zlib.decompress(sealed.read_at(end - size, size)))
        self.proofs.update(proofs)
        self._sealed_proofs.update(proofs)
        for key, place in places.items():
            if key in wanted and key not in self._places:
                self.put(key, sealed.read_at(*place))


def _hash_code() -> str:
    """A short digest of the source and the libraries that build and prove."""
    digest = hashlib.sha256(ascii([metadata.version(one) for one in _LIBRARIES]).encode())
    for file in sorted(file for pattern in _CODE for file in _ROOT.glob(pattern)):
        digest.update(file.read_bytes())
    return digest.hexdigest()[:12]


_CODE_DIGEST = _hash_code()  # at the start: an upgrade may replace the files while this code runs
