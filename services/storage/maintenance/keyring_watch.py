"""Noticing that a copy of the keyring stays away, so that the administrators can be told."""

from datetime import datetime, timedelta

from services.storage.domain.records import LogLeaf
from services.storage.sealing.vault import StorageVault
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry

PATIENCE = timedelta(minutes=5)
"""A file server that restarts is back within this time, and nobody need be told."""

_AWAY, _BACK = "keyring.away", "keyring.back"


class KeyringWatch:
    """Sends ``keyring.away`` once for each outage that lasts longer than ``PATIENCE``.

    An outage lasts until every copy answers. The log remembers that it was reported, so a restart
    or a second worker does not report it again.
    """

    def __init__(self, vault: StorageVault) -> None:
        self._vault = vault
        self._away_since: datetime | None = None
        self._last_recorded = ""

    def tick(self) -> None:
        """Ask every copy, and record the start of a lasting outage, or its end."""
        now = self._vault.clock.now()
        if not self._vault.ring.keyring.away():
            if self._away_since is not None:
                # The copy may have tombstones that nothing else knows of, and lack some too.
                self._vault.tend()
            self._away_since = None
            self._record(_BACK)
        elif self._away_since is None:
            self._away_since = now
        elif now - self._away_since >= PATIENCE:
            self._record(_AWAY)

    def _record(self, kind: str) -> None:
        # A worker records only a change in what it sees itself. Otherwise two workers, of which
        # one cannot reach the copy, would begin and end an outage every minute.
        if kind != self._last_recorded:
            self._vault.turns.write(lambda uow: self._log_change(kind, uow))
            self._last_recorded = kind

    def _log_change(self, kind: str, uow: UnitOfWork) -> None:
        latest = uow.find(
            LogLeaf, case="", entry_kind=(_AWAY, _BACK), order_by="id", descending=True, limit=1
        )
        logged_kind = latest[0].entry_kind if latest else _BACK
        if kind == logged_kind:
            return
        self._vault.on_log.append(uow, LogEntry(new_id("keyring"), kind, ""))
        if kind == _AWAY:
            uow.emit("keyring.away", case="", aggregate="keyring", body={})
