"""A lost data folder never becomes a new site, and a backup that does not open hides no other."""

import shutil
import subprocess
import sys

import pytest

from services.commands.backup import command
from services.commands.doctor.recovery import check_newest_backup
from shared.domain.errors import Conflict
from shared.runtime.compose import open_keys
from tests.builders.backups import Installation
from tests.builders.project import PROJECT
from tests.environment import clear_settings

pytestmark = pytest.mark.long


@pytest.fixture
def stranger(tmp_path):
    """A second installation, with a root key of its own."""
    other = Installation(tmp_path / "stranger")
    other.fill()
    return other


def test_no_root_key_is_made_while_a_mirror_holds_keys(full, tmp_path):
    """The start names the restore, and leaves nothing behind that would stand in its way."""
    command.make(full.settings, tmp_path / "backups")
    shutil.copytree(full.keyring, tmp_path / "mirror")
    mirrored = {"LOCKGATE_KEYRING_MIRRORS": f"file://{tmp_path / 'mirror'}", "LOCKGATE_PORT": "0"}
    lost = Installation(tmp_path / "lost", mirrored)
    with pytest.raises(Conflict, match="root-key-lost"):
        open_keys(lost.settings)
    started = subprocess.run(
        [sys.executable, "-m", "services.cli", "run", "--no-demo-people"], cwd=PROJECT,
        env=clear_settings() | lost.environment, capture_output=True, text=True, check=False,
        timeout=300,
    )  # fmt: skip
    assert started.returncode == 78
    assert "lockgate setup --restore" in started.stderr
    assert not (lost.folder / "keys" / "root.key").exists()

    (lost.folder / "keys").mkdir(exist_ok=True)
    shutil.copy(full.folder / "keys" / "root.key", lost.folder / "keys")
    assert lost.run("restore", tmp_path / "backups").exit_code == 0
    assert lost.reads("case-1", 0)


def test_a_backup_that_does_not_open_is_named_and_passed_over(full, stranger, tmp_path):
    """It may be the newest, so each command says so, and it is not pruned."""
    place = tmp_path / "backups"
    good, _ = command.make(full.settings, place)
    foreign, _ = command.make(stranger.settings, place)
    restored = full.beside(tmp_path / "restored")
    for site, words, status in (
        (full, ("backup", "list"), 1),
        (full, ("backup", "verify"), 1),
        (restored, ("restore",), 0),
    ):
        done = site.run(*words, place)
        assert good.id in done.stdout
        assert f"{foreign.id} does not open" in done.stderr
        assert "may be newer" in done.stderr
        assert done.exit_code == status
    assert restored.reads("case-2", 2)

    check = check_newest_backup(full.settings, place)
    assert (check.verdict, foreign.id in check.finding) == ("attention", True)
    assert "key-corrupt" in full.run("backup", "prune", "--keep", "1", place).stderr
    command.verify(stranger.settings, place, foreign.id)


def test_the_wrong_root_key_is_an_error_and_not_an_empty_list(full, stranger, tmp_path):
    """No backup opens with it."""
    command.make(stranger.settings, tmp_path / "backups")
    assert "key-corrupt" in full.run("backup", "list", tmp_path / "backups").stderr


def test_no_backup_is_made_of_an_unfinished_restore(full, tmp_path):
    """The nightly one would become the newest, and hold half a site."""
    (full.folder / "restoring").touch()
    assert "restore-unfinished" in full.run("backup", "make", tmp_path / "backups").stderr
