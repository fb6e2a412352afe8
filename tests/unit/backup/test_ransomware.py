"""A site comes back from a backup and a snapshot of its mirror, and trusts no tombstone in it."""

import shutil
from pathlib import Path

import pytest
from click.testing import Result

from services.hosting.composition import storage_at_hand
from services.storage.domain.records import CaseKey, KeyState
from shared.adapters.keyring.record import tombstone
from shared.crypto.receipts import sign_receipt
from shared.runtime.compose import open_keyring
from tests.builders.backups import Installation

DAYS = {"LOCKGATE_KEYRING_SNAPSHOT_DAYS": "30"}
TWO_PEOPLE = "Pat Example\nSam Example\n"


def take_snapshot(site: Installation) -> Path:
    """Copy the keyring as it is now."""
    return Path(shutil.copytree(site.keyring, site.folder.parent / "snapshot"))


def back_up(site: Installation) -> None:
    """Make a backup beside the site."""
    assert site.run("backup", site.folder.parent / "backups").exit_code == 0


def destroy(site: Installation, case: str) -> None:
    """Have two people destroy a case."""
    with site.vault() as vault:
        vault.destroy_case(case, "per-a", "per-b")


def plant(snapshot: Path, key_set: str) -> None:
    """Put a tombstone beside a key set's keys."""
    (snapshot / "cases" / key_set / "erased=").write_bytes(tombstone(key_set))


def replace_machine(site: Installation, snapshot: Path, **more: str) -> Installation:
    """Return an empty site that has the root key's files and the snapshot."""
    new = site.beside(site.folder.parent / "new", {"LOCKGATE_KEYRING_URL": f"file://{snapshot}"})
    for file in (site.folder / "keys").glob("root.key.root-*"):
        shutil.copy(file, new.folder / "keys")
    return Installation(new.folder, {**new.extra, **more})


def restore(site: Installation, typed: str = "") -> Result:
    """Run the command, with these answers to its questions."""
    return site.run("restore", site.folder.parent / "backups", typed=typed)


def is_destroyed(site: Installation, case: str) -> bool:
    """Return whether the database says so, and no file of the case's keys is left."""
    with site.vault() as vault:
        state = vault.turns.read(lambda uow: uow.get(CaseKey, case)).state
    return state is KeyState.DESTROYED and not list(site.keyring.glob(f"cases/{case}*/keys/*"))


def test_a_planted_tombstone_erases_nothing_and_two_people_remove_it(full):
    """Neither preparing the stores nor a restore that nobody answers costs the case its keys."""
    back_up(full)
    snapshot = take_snapshot(full)
    for key_set in ("case-1", "case-1-sources", "directory"):
        plant(snapshot, key_set)
    new = replace_machine(full, snapshot)

    new.run("make-buckets")
    unanswered = restore(new)
    assert list(snapshot.glob("cases/case-1/keys/*"))
    assert "tombstones-unconfirmed" in unanswered.stderr
    assert "two-people" in restore(new, "planted\nplanted\nPat Example\npat  example\n").stderr

    assert restore(new, f"planted\nplanted\n{TWO_PEOPLE}").exit_code == 0
    with new.vault() as vault:
        vault.tend()
    assert new.reads("case-1", 0)
    assert not open_keyring(new.settings).graves()


def test_a_tombstone_that_two_people_confirm_destroys_its_case(full):
    """The snapshot was taken in the middle of a destruction that is later than the backup."""
    back_up(full)
    snapshot = take_snapshot(full)
    plant(snapshot, "case-1")
    new = replace_machine(full, snapshot)
    assert restore(new, f"destroyed\n{TWO_PEOPLE}").exit_code == 0
    assert is_destroyed(new, "case-1")
    assert new.reads("case-2", 0)


def test_an_old_snapshot_loses_destroyed_keys_and_lacks_new_ones(full):
    """What the backup shows as destroyed needs no question, and a newer case is named."""
    snapshot = take_snapshot(full)
    destroy(full, "case-1")
    with full.vault() as vault:
        vault.create_case("case-3")
    back_up(full)
    new = replace_machine(full, snapshot)
    done = restore(new)
    assert is_destroyed(new, "case-1")
    assert (done.exit_code, "case-3" in done.stderr) == (1, True)


def test_a_later_certificate_erases_its_case_again(full, tmp_path):
    """Neither the backup nor the snapshot knows of it, and an altered one erases nothing."""
    back_up(full)
    new = replace_machine(full, take_snapshot(full), **DAYS)
    units, log = storage_at_hand(full.settings)
    units.engine.dispose()
    signed = sign_receipt(log.signer.key, {"kind": "case-destroyed", "case": "case-1"})
    (tmp_path / "real.json").write_bytes(signed)
    (tmp_path / "altered.json").write_bytes(signed.replace(b"case-1", b"case-2"))

    assert "altered.json" in restore(new, f"{tmp_path}/altered.json\n\n").stderr
    assert restore(new, f"{tmp_path}/real.json\n\n").exit_code == 0
    assert is_destroyed(new, "case-1")
    assert new.reads("case-2", 0)


@pytest.mark.parametrize(
    "order", ["snapshot rotation backup", "backup rotation snapshot", "backup snapshot rotation"]
)
def test_both_root_keys_restore_across_a_rotation(full, order):
    """The rotation keeps the old key's file, and either key may be the one that is needed."""
    site = Installation(full.folder, DAYS)
    steps = {
        "snapshot": lambda: take_snapshot(site),
        "rotation": lambda: site.run("keys", "rotate-root"),
        "backup": lambda: back_up(site),
    }
    for step in order.split():
        steps[step]()
    new = replace_machine(site, site.folder.parent / "snapshot")
    assert restore(new).exit_code == 0
    assert new.reads("case-1", 0)
