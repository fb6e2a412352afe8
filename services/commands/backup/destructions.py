"""Which cases a restore leaves destroyed.

The keyring may be a copy of a snapshot. That can still hold keys which were erased later, and
tombstones that an attacker planted. So the backup and signed certificates are believed, and every
other tombstone is put to two people before anything is erased.
"""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from pathlib import Path

import click
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey

from services.storage.domain.key_sets import case_of, is_sources, sources_of
from services.storage.domain.records import CaseFact, CaseKey, KeyState
from services.storage.sealing.case_keys import DIRECTORY
from services.storage.sealing.vault import StorageVault
from shared.crypto.receipts import BIGGEST_RECEIPT, verify_receipt
from shared.domain.errors import Conflict, Corrupt, Invalid, Refused
from shared.domain.ids import new_id
from shared.ports.vault import LogEntry
from shared.settings import Settings

_GUIDE = "docs/runbooks/restore.md#destructions-after-the-backup"
_ASK_FOR_CERTIFICATE = (
    "The file of a destruction certificate that is later than the backup (or nothing, to go on)"
)
_DESTROYED, _PLANTED = "destroyed", "planted"


@dataclass(frozen=True, slots=True)
class Evidence:
    """The later certificates, by the names of their files, and whether people can be asked."""

    certificates: Mapping[str, bytes] = field(default_factory=dict)
    asks: bool = False


def gather_evidence(files: Collection[Path], settings: Settings, *, asks: bool) -> Evidence:
    """Read the certificates that were given, or else ask for them if there are snapshots.

    A live copy of the keyring knows of every destruction, so a site without snapshots needs none.
    """
    found = list(files)
    if asks and settings.keyring_snapshot_days and not found:
        found = _ask_for_certificates()
    return Evidence({str(file): _read_certificate(file) for file in found}, asks)


def _ask_for_certificates() -> list[Path]:
    files = []
    try:
        while reply := click.prompt(_ASK_FOR_CERTIFICATE, default="", show_default=False).strip():
            if Path(reply).is_file():
                files.append(Path(reply))
            else:
                click.echo("There is no such file.", err=True)
    except click.Abort as error:
        raise Invalid(
            "certificate-file",
            "Nothing has been restored. A script gives each later certificate with --certificate "
            f"FILE, or an empty line as its input if there is none: {_GUIDE}",
        ) from error
    return files


def _read_certificate(file: Path) -> bytes:
    try:
        with file.open("rb") as opened:
            return opened.read(BIGGEST_RECEIPT + 1).strip()
    except OSError as error:
        raise Invalid("certificate-file", f"{file} cannot be read. Check its rights.") from error


def settle_destructions(vault: StorageVault, evidence: Evidence) -> None:
    """Erase what was destroyed, and remove planted tombstones. Nothing changes until all is known.

    Raises Invalid ``certificate-file``, Conflict ``tombstones-unconfirmed``, Refused
    ``two-people``, and Unavailable if a planted tombstone cannot be removed from every copy.
    """
    keyring, rows = vault.ring.keyring, vault.turns.read(lambda uow: uow.find(CaseKey))
    public = vault.on_log.signer.key.public_key()
    certified = {_verify(name, signed, public) for name, signed in evidence.certificates.items()}
    destroyed = _with_sources(
        certified | {row.id for row in rows if row.state is not KeyState.ACTIVE}
    )
    known, with_keys = {row.id for row in rows}, keyring.find_unerased()
    # A later case that has neither a row nor a key has nothing left to lose.
    doubted = {
        key_set
        for key_set in keyring.graves() - destroyed
        if case_of(key_set) in known or key_set in with_keys
    }
    destroyed |= _with_sources(_ask_two_people(vault, doubted, with_keys, asks=evidence.asks))

    for key_set in sorted(doubted - destroyed):
        keyring.remove_tombstone(key_set)
        _log_removal(vault, key_set)
    for key_set in sorted(destroyed - keyring.graves()):
        keyring.erase(key_set)
    for key_set in sorted(certified):
        click.echo(f"{_describe(vault, key_set)}: destroyed again, as its certificate says")


def _with_sources(key_sets: Collection[str]) -> set[str]:
    return {*key_sets, *map(sources_of, key_sets)}


def _verify(name: str, signed: bytes, public: Ed25519PublicKey) -> str:
    """Return the key set whose destruction this site has certified."""
    refusal = Invalid(
        "certificate-file",
        f"{name} is not a destruction certificate of this site, or it has been altered. "
        "Nothing has been erased. Restore again, with the file as it was downloaded.",
    )
    try:
        fields = verify_receipt(public, signed)
    except Corrupt as error:
        raise refusal from error
    match fields:
        case {"kind": "case-destroyed", "case": str(case)}:
            return case
        case {"kind": "sources-destroyed", "case": str(case)}:
            return sources_of(case)
        case _:
            raise refusal


def _ask_two_people(
    vault: StorageVault, doubted: Collection[str], with_keys: Collection[str], *, asks: bool
) -> set[str]:
    """Return the key sets whose tombstones two people confirm as real."""
    # Nobody can destroy the directory of accounts, so a tombstone of it is never real.
    listed = sorted(key_set for key_set in doubted if case_of(key_set) != DIRECTORY)
    if not listed:
        return set()
    click.echo("The keyring has tombstones that the backup does not account for:")
    for key_set in listed:
        keys = "its keys are still there" if key_set in with_keys else "its keys are gone"
        click.echo(f"  {_describe(vault, key_set)}: {keys}")
    unconfirmed = Conflict(
        "tombstones-unconfirmed",
        "Nothing has been erased. Restore again, with two people to answer for these tombstones, "
        f"or with --certificate FILE for each destruction: {_GUIDE}",
    )
    if not asks:
        raise unconfirmed
    try:
        confirmed = _ask_for_each(vault, listed)
        _ask_for_names()
    except click.Abort as error:
        raise unconfirmed from error
    return confirmed


def _ask_for_each(vault: StorageVault, listed: Collection[str]) -> set[str]:
    """Ask once for a case, whose answer holds for its sources unless they were destroyed alone."""
    confirmed, answers = set(), click.Choice([_DESTROYED, _PLANTED])
    for key_set in listed:
        if case_of(key_set) in confirmed:
            continue
        question = f"{_describe(vault, key_set)}: really destroyed, or was the tombstone planted?"
        if click.prompt(question, type=answers) == _DESTROYED:
            confirmed.add(key_set)
    return confirmed


def _ask_for_names() -> None:
    first, second = (
        " ".join(click.prompt(f"The name of the {place} person who confirms this").split())
        for place in ("first", "second")
    )
    if not first or not second or first.casefold() == second.casefold():
        raise Refused("two-people", "Two different people must confirm this. Restore again.")
    click.echo(f"Confirmed by {first} and {second}. Keep this output with your records.")


def _describe(vault: StorageVault, key_set: str) -> str:
    case = case_of(key_set)
    facts = vault.turns.read(lambda uow: uow.find(CaseFact, id=case))
    name = f"{facts[0].reference} ({case})" if facts else case
    return f"{name}, source documents" if is_sources(key_set) else f"{name}, whole case"


def _log_removal(vault: StorageVault, key_set: str) -> None:
    facts = {"part": "sources" if is_sources(key_set) else "case"}
    entry = LogEntry(new_id("tombstone"), "case-key.tombstone-removed", case_of(key_set), facts)
    vault.turns.write(lambda uow: vault.on_log.append(uow, entry))


def list_unreadable(vault: StorageVault) -> list[str]:
    """Return a line for each key set in use whose key is missing, or needs another root key."""
    keys, keyring, lines = vault.ring.keys, vault.ring.keyring, []
    for row in vault.turns.read(lambda uow: uow.find(CaseKey, state=KeyState.ACTIVE)):
        record = keyring.find(row.id, row.key_id)
        if record is None:
            lines.append(f"{_describe(vault, row.id)}: no key in this copy of the keyring")
            continue
        try:
            vault.ring.open(case_of(row.id), row.key_id)
        except Corrupt:
            lines.append(f"{_describe(vault, row.id)}: needs root key {keys.wrapped_by(record)}")
    return lines
