"""Setup, the start and the doctor agree on whether a root key is lost."""

import shutil
from dataclasses import replace

import pytest

from services.commands.doctor import store
from services.commands.doctor.check import ATTENTION, BROKEN
from services.commands.setup import checks
from shared.domain.errors import Conflict, Unavailable
from shared.runtime import compose
from shared.settings import Settings, load_settings


@pytest.fixture
def settings(tmp_path, monkeypatch) -> Settings:
    """A site that was never started, with a mirror and a folder for backups."""
    monkeypatch.setattr(checks, "name_backups", lambda site: tmp_path / f"{site}-backups")
    mirrors = (f"file://{tmp_path}/mirror",)
    return replace(load_settings(), data_dir=tmp_path / "data", keyring_mirrors=mirrors)


def leave_keys_in_the_mirror(settings):
    """The data folder is lost."""
    compose.make_buckets(settings)
    compose.open_keyring(settings).keep("case-1", "key-1", b"wrapped")
    shutil.rmtree(settings.data_dir)


def leave_keys_in_the_data_folder(settings):
    """The mirror is new."""
    compose.open_keyring(replace(settings, keyring_mirrors=())).keep("case-1", "key-1", b"wrapped")


def leave_a_tombstone(settings):
    """The only case was destroyed."""
    compose.open_keyring(settings).erase("case-1")


def leave_keys_in_a_mirror_that_is_no_store(settings):
    """The mirror was copied without its empty folders, one of which marks a store."""
    compose.make_buckets(settings)
    compose.open_keyring(settings).keep("case-1", "key-1", b"wrapped")
    compose.keep_folders(settings)
    shutil.rmtree(settings.under_data("keyring", "cases"))
    (settings.data_dir.parent / "mirror" / ".temporary").rmdir()


@pytest.mark.parametrize("asker", ["setup", "start", "doctor"])
@pytest.mark.parametrize(
    "leave",
    [
        leave_keys_in_the_mirror,
        leave_keys_in_the_data_folder,
        leave_a_tombstone,
        leave_keys_in_a_mirror_that_is_no_store,
    ],
)
def test_any_trace_of_a_case_means_that_the_root_key_is_lost(settings, leave, asker):
    """Each of the three says so, and none makes a new key."""
    leave(settings)
    if asker == "setup":
        with pytest.raises(Conflict, match="root-key-lost"):
            checks.check_root_key("site", settings)
    elif asker == "start":
        with pytest.raises(Conflict, match="root-key-lost"):
            compose.open_keys(settings)
    else:
        assert store.root_key(settings).verdict == BROKEN
    assert not compose.root_file(settings).exists()


def test_a_new_site_has_lost_nothing(settings, tmp_path):
    """Setup asks without making a folder, which root would own, and only the start makes a key."""
    checks.check_root_key("site", settings)
    assert not settings.data_dir.exists()
    assert not (tmp_path / "mirror").exists()
    compose.make_buckets(settings)
    assert store.root_key(settings).verdict == ATTENTION
    assert not compose.root_file(settings).exists()
    compose.open_keys(settings)
    assert compose.root_file(settings).exists()


def test_setup_takes_a_backup_for_a_trace_too(settings, tmp_path):
    """A site may have backups before it has a case."""
    (tmp_path / "site-backups" / "backups" / "first").mkdir(parents=True)
    with pytest.raises(Conflict, match="root-key-lost"):
        checks.check_root_key("site", settings)


def test_no_root_key_is_made_while_no_copy_of_the_keyring_answers(settings):
    """Its disks may only be away."""
    settings.data_dir.mkdir()
    compose.keep_folders(settings)
    with pytest.raises(Unavailable, match="keyring-unavailable"):
        compose.open_keys(settings)
    assert not compose.root_file(settings).exists()
