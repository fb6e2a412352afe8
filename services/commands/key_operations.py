"""What ``lockgate keys`` does, from settings: the vault and its jobs, and the root key's shares."""

import os
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from functools import partial
from itertools import batched
from pathlib import Path

from services.commands.packages.keeping import FEWEST_LETTERS
from services.hosting.composition import storage_at_hand, system_clock
from services.hosting.embedded import alone
from services.hosting.identity import rewrap_secrets
from services.storage.maintenance.key_jobs import KeyJobs
from services.storage.maintenance.old_root_keys import find_kept_root
from services.storage.sealing.vault import StorageVault
from services.storage.transparency.snapshot_periods import find_snapshot_days, record_snapshot_days
from shared.adapters.keys.file import read_passphrase
from shared.adapters.migrate import migrate
from shared.crypto.root import protect_root, root_key_id
from shared.crypto.shares import Share, combine, split
from shared.domain.errors import Conflict, Invalid
from shared.files.durable import keep_first, write_whole
from shared.runtime.compose import (
    open_blobs,
    open_keyring,
    open_keys,
    root_files,
)
from shared.settings import Settings, load_settings


@contextmanager
def open_vault(settings: Settings | None = None) -> Iterator[tuple[StorageVault, KeyJobs]]:
    """This installation's vault and key jobs, beside a running Lockgate or without one."""
    settings = settings or load_settings()
    units, log = storage_at_hand(settings)
    migrate("storage", units.engine)
    keys, keyring = open_keys(settings), open_keyring(settings)
    vault = StorageVault(units, open_blobs(settings), keys, keyring, log, system_clock())
    others = partial(rewrap_secrets, settings.under_data("keys"), keys)
    try:
        yield vault, KeyJobs(vault, others=others)
    finally:
        units.engine.dispose()


def count_new_snapshots(vault: StorageVault) -> None:
    """Record a longer period for snapshots, which a Lockgate that has not restarted does not know.

    A shorter one is left to the start, because this shell may simply lack the setting.
    """
    days = load_settings().keyring_snapshot_days
    vault.turns.write(
        lambda uow: record_snapshot_days(max(days, find_snapshot_days(uow)), uow, vault.on_log)
    )


def describe_kept_root(vault: StorageVault) -> str:
    """Return until when the last rotation's old key is kept, or nothing if it is not."""
    kept = vault.turns.read(find_kept_root)
    return f"{kept.job.source} is kept for snapshots until {kept.until}" if kept else ""


def split_root(shares: int, needed: int) -> Iterator[str]:
    """A page for each share of the root key.

    Raises Invalid ``root-key-elsewhere`` where the root key is not in a file of ours.
    """
    root = root_files(load_settings()).load()
    for share in split(root, shares, needed):
        yield _PAGE.format(
            number=share.number,
            shares=shares,
            needed=needed,
            root=root_key_id(root),
            text=_in_lines(share.to_text()),
        )


def recover_root(out: Path, ask: Callable[[int], str]) -> str:
    """Ask for shares until there are enough, and write the root key file; what to tell.

    It is protected by the passphrase that is set. Raises Conflict ``file-exists``, and as
    ``shares.combine`` does; a mistyped share raises Invalid ``share-mistyped``.
    """
    if out.exists():
        raise Conflict("file-exists", "There is a file of that name already.")
    given = [Share.parse(ask(1))]
    while len({share.number for share in given}) < given[0].needed:
        given.append(Share.parse(ask(len(given) + 1)))
    root = combine(given)
    passphrase = read_passphrase(load_settings().root_passphrase_file)
    keep_first(out, protect_root(root, passphrase))
    return f"{root_key_id(root)} is written"


def change_passphrase(passphrase: str) -> str:
    """Protect the root key anew, and say what is left to do. Killed anywhere, it still opens.

    Raises Invalid ``passphrase-short``, Conflict ``already-running``, and as opening the key does.
    """
    if len(passphrase) < FEWEST_LETTERS:
        raise Invalid("passphrase-short", f"Choose at least {FEWEST_LETTERS} characters.")
    settings = load_settings()
    file = settings.root_passphrase_file
    with alone(settings):
        had_one = file and file.exists()
        root_files(
            replace(settings, root_passphrase_file=file if had_one else None)
        ).stage_passphrase(passphrase)
        if file is None or not os.access(file.parent, os.W_OK):
            return (
                "The root key now opens with either. Put the new passphrase in "
                f"{file or 'a file that LOCKGATE_ROOT_PASSPHRASE_FILE names'}, readable only by "
                "Lockgate's user, and start Lockgate. That ends the old one."
            )
        write_whole(file, [f"{passphrase}\n".encode()])
        root_files(settings).load()
    return "Changed. Replace your copies of the key and the passphrase: the old pair still opens."


def _in_lines(text: str) -> str:
    lines = batched(text.split("-"), _GROUPS, strict=False)
    return "\n".join("    " + " ".join(line) for line in lines)


_GROUPS = 5
_PAGE = """\f
LOCKGATE: RECOVERY SHARE OF THE ROOT KEY

  Share       {number} of {shares}; any {needed} of them give the key
  Root key    {root}

{text}

  Letters and digits in groups of four. There is no letter I, L, O or U: write 1 and 0.

  Held by     ______________________________   since ____________________
  Sealed in   ______________________________   seal number _____________
  Witness     ______________________________

  Keep it sealed, apart from every other share and from any backup. Never type it into
  anything but  lockgate keys recover,  never photograph or scan it. Whoever has {needed}
  shares can open every case.
"""
