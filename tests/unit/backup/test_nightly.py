"""The nightly backup: what it proves, what it prunes, and the settings that it holds."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from services.commands import routines
from services.commands.backup import command
from services.storage.maintenance.routines import FSCK
from shared.adapters.clock_system import SystemClock
from tests.builders.backups import Installation


@pytest.fixture
def place(tmp_path: Path) -> Path:
    """The backups' folder."""
    return tmp_path / "backups"


def make_earlier(site: Installation, place: Path, *days_ago: int) -> list[str]:
    """Make backups that are dated so long ago, and return their ids."""
    made = []
    for days in days_ago:
        with pytest.MonkeyPatch.context() as patch:
            then = datetime.now(UTC) - timedelta(days=days)
            patch.setattr(SystemClock, "now", lambda _self, then=then: then)
            made.append(command.make(site.settings, place)[0].id)
    return made


def run_nightly(site: Installation, place: Path, days: int = 0) -> set[str]:
    """Run the night's job, and return the ids of the backups that are left."""
    done = Installation(site.folder, {"LOCKGATE_BACKUP_DAYS": str(days)}).run(
        "backup", "nightly", place
    )
    assert done.exit_code == 0, done.output
    return set(command._store(site.settings, place).ids())


def spoil(place: Path, part: str) -> None:
    """Overwrite a part in place, as ransomware does."""
    [file] = place.glob(f"parts/*/{part}*")
    file.write_bytes(bytes(file.stat().st_size))


def test_the_last_days_that_have_a_backup_are_kept(full, place):
    """Only once the site has chosen. A long pause does not count."""
    oldest, *later = make_earlier(full, place, 400, 300, 300)
    assert oldest in run_nightly(full, place)
    left = run_nightly(full, place, days=2)
    assert (oldest in left, left > set(later), len(left)) == (False, True, 4)


def test_parts_that_were_overwritten_are_stored_anew(full, place):
    """Otherwise every later backup would share the damage."""
    first, _ = command.make(full.settings, place)
    spoil(place, next(iter(first.blobs.values())).name)
    run_nightly(full, place)
    command.verify(full.settings, place)


def test_the_last_whole_backup_is_never_pruned(full, place):
    """If none is whole, none is removed."""
    first, second, newest = (command.make(full.settings, place)[0] for _ in range(3))
    spoil(place, newest.files.name)
    command.prune(full.settings, place, 1)
    assert command.listed(full.settings, place) == [newest, second]
    spoil(place, second.files.name)
    assert "backup-damaged" in full.run("backup", "prune", "--keep", "1", place).stderr
    assert first not in command.listed(full.settings, place)


def test_the_last_backup_of_a_file_that_the_site_has_lost_is_kept(full, place):
    """The later ones are whole, but lack it."""
    [earlier] = make_earlier(full, place, 9)
    store = command._store(full.settings, place)
    newest, _ = command.make(full.settings, place)
    lost, *others = newest.blobs
    store.write(replace(newest, blobs={key: newest.blobs[key] for key in others}, missing=(lost,)))
    command.prune(full.settings, place, 1)
    command.verify(full.settings, place, earlier)


def test_a_failed_check_is_noted_and_stops_the_pruning(full, place):
    """The next check that passes lets it go on."""
    [earlier] = make_earlier(full, place, 9)
    file = next(path for path in (full.folder / "blobs/objects").rglob("*") if path.is_file())
    content = file.read_bytes()
    file.unlink()
    assert full.run("fsck", "--running", "--notify").exit_code == 1
    assert routines.has_failed(full.settings, FSCK)
    assert earlier in run_nightly(full, place, days=1)
    file.write_bytes(content)
    routines.note_run(full.settings, FSCK)
    assert earlier not in run_nightly(full, place, days=1)


def test_backups_of_an_earlier_root_key_stay_and_stop_nothing(full, place, tmp_path):
    """Their parts stay too, while later backups are pruned."""
    before, _ = command.make(full.settings, place)
    assert full.run("keys", "rotate-root").exit_code == 0
    [later] = make_earlier(full, place, 9)
    left = run_nightly(full, place, days=1)
    assert (before.id in left, later in left) == (True, False)
    assert command._store(full.settings, place).faults(before) == []


def test_a_restored_site_begins_the_count_anew(full, place, tmp_path):
    """Its backup's age is no reason to email anybody."""
    for _ in range(2):
        full.run("backup", "make", place)
    assert len(full.rows("storage")["routine"]) == 1
    restored = full.beside(tmp_path / "restored")
    assert restored.run("restore", place).exit_code == 0
    assert restored.rows("storage")["routine"] == []


def test_a_backup_holds_the_settings_but_nothing_that_opens_the_keys(full, place, tmp_path):
    """Not under another setting's name either, and nothing of them can be read in the folder."""
    token, copy, mail = full.folder / "keys/vault.secret", tmp_path / "copy", tmp_path / "mail"
    for file, text in ((token, "the token"), (copy, "the token\n"), (mail, "mail password")):
        file.write_text(text)
    variables = {
        "LOCKGATE_PARTNERSHIP_NAME": "Wharfedale",
        "LOCKGATE_KEYS_SECRET_FILE": str(token),
        "LOCKGATE_NOTIFY_KEY_FILE": str(copy),
        "LOCKGATE_MAIL_PASSWORD_FILE": str(mail),
        "VAULT_TOKEN": "the token",
    }
    site, out = Installation(full.folder, variables), tmp_path / "out"
    site.run("backup", "make", place)
    said = site.run("backup", "settings", "--out", out, place).stdout
    held = "".join(file.read_text() for file in out.iterdir())
    assert 'LOCKGATE_PARTNERSHIP_NAME="Wharfedale"' in held
    assert "mail password" in held
    assert "the token" not in held
    assert f"not in the backup: {token}" in said
    assert "keys/vault.secret" not in command._files(site.settings)
    assert not any(b"Wharfedale" in file.read_bytes() for file in place.rglob("*="))
