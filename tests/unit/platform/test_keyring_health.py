"""A copy of the keyring is called healthy only if it takes new keys and holds the old ones."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from click.testing import CliRunner, Result

from services.cli import cli
from services.commands.doctor import store as checks
from services.commands.doctor.check import ATTENTION, BROKEN, OK
from services.storage.sealing.vault import StorageVault
from shared.domain.errors import Invalid
from shared.runtime import compose
from shared.settings import load_settings
from tests.builders.storage.disks import started, unmount

PREPARED = "3 places of objects and keys are there\n"
TRY_A_NEW_KEY = """
from services.commands.doctor import store
from services.storage.metrics import look_at_keyring
from shared.domain.errors import Unavailable
from shared.observe.metrics import METRICS
from shared.runtime.compose import open_keyring
from shared.settings import load_settings

keyring = open_keyring(load_settings())
look_at_keyring(keyring)
print(store.keyring(load_settings()), METRICS.render())
try:
    keyring.keep("case-2", "key-2", b"wrapped")
except Unavailable as error:
    print(error)
"""


@pytest.fixture
def mirror(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The folder of a site's only mirror."""
    (tmp_path / "data").mkdir()
    monkeypatch.setenv("LOCKGATE_DATA_DIR", str(tmp_path / "data"))
    monkeypatch.setenv("LOCKGATE_KEYRING_MIRRORS", f"file://{tmp_path}/mirror")
    return tmp_path / "mirror"


@pytest.fixture
def vault(mirror: Path) -> StorageVault:
    """Storage of that site, with one case."""
    make_buckets()
    running = started(load_settings())
    running.create_case("case-1")
    return running


def make_buckets(*options: str) -> Result:
    """Run the command, which must succeed and print what scripts have always read."""
    result = CliRunner().invoke(cli, ["make-buckets", *options])
    assert (result.exit_code, result.stdout) == (0, PREPARED), result.output
    return result


def list_keys(copy: Path, case: str) -> list[Path]:
    """Return the files of a case's keys in one copy."""
    return list(copy.glob(f"cases/{case}/keys/*="))


def test_a_read_only_mirror_is_away_and_leaves_no_key_behind(vault, mirror):
    """The doctor and the metric say so, and the refused key is not left in the primary."""
    for folder in (mirror, *mirror.rglob("*/")):
        folder.chmod(0o500)
    bound_by_permissions = ["setpriv", "--bounding-set", "-dac_override"]
    command = [*(bound_by_permissions if os.getuid() == 0 else []), sys.executable]
    said = subprocess.run(
        [*command, "-c", TRY_A_NEW_KEY], capture_output=True, text=True, check=True
    ).stdout
    assert "keyring-unavailable" in said
    assert 'lockgate_keyring_copies{state="away"} 1' in said
    assert "mirror-1: cannot accept a key" in said
    assert "Give it the rights" in said
    assert "no new case" in said
    assert vault.ring.keyring.ids("case-2") == ()


def test_asking_whether_a_copy_is_away_leaves_nothing_in_it(vault, mirror):
    """The question is asked at every reading of the metrics."""
    before = sorted(mirror.rglob("*"))
    assert vault.ring.keyring.away() == ()
    assert sorted(mirror.rglob("*")) == before


def test_make_buckets_fills_a_new_mirror_and_warns_of_the_old_one(vault, mirror, monkeypatch):
    """No restart is needed, and a second run has nothing more to say."""
    moved = mirror.with_name("moved")
    monkeypatch.setenv("LOCKGATE_KEYRING_MIRRORS", f"file://{moved}")
    said = make_buckets("--new-copy").stderr
    assert list_keys(moved, "case-1")
    assert "mirror-1 is a new copy" in said
    assert "must be erased" in said
    assert "Destructions waiting now: 0." in said
    assert make_buckets().stderr == ""


def test_make_buckets_warns_of_nothing_on_a_new_site(mirror):
    """No copy can have been replaced."""
    assert make_buckets().stderr == ""


def test_make_buckets_warns_without_a_database(vault, mirror, monkeypatch):
    """In containers the command cannot reach one, and does not take that for a count of none."""
    unmount(mirror)
    monkeypatch.setenv("LOCKGATE_DATABASE_URL", f"sqlite:///{mirror.parent}/nothing")
    said = make_buckets("--new-copy").stderr
    assert "must be erased" in said
    assert "Destructions waiting now: not known" in said


def test_a_replaced_mirror_that_comes_back_loses_the_destroyed_keys(vault, mirror):
    """The command counts the destruction that waited, and the next reconciling carries it out."""
    unmount(mirror)
    assert vault.destroy_case("case-1", "per-a", "per-b") == ("mirror-1",)
    assert "Destructions waiting now: 1." in make_buckets("--new-copy").stderr
    vault.finish_destructions()
    assert vault.outstanding() == []

    shutil.rmtree(mirror)
    mirror.with_suffix(".away").rename(mirror)
    assert list_keys(mirror, "case-1")
    assert checks.keyring(load_settings()).verdict == ATTENTION
    vault.tend()
    assert not list_keys(mirror, "case-1")
    assert checks.keyring(load_settings()).verdict == OK


def test_the_doctor_names_a_mirror_that_lacks_keys(vault, mirror):
    """The command that it advises mends that."""
    vault.create_case("case-2")
    shutil.rmtree(mirror / "cases" / "case-1")
    found = checks.keyring(load_settings())
    assert (found.verdict, "mirror-1: incomplete" in found.finding) == (ATTENTION, True)
    assert "make-buckets" in found.do
    assert make_buckets().stderr == ""
    assert checks.keyring(load_settings()).verdict == OK


def test_the_doctor_says_that_a_folder_is_not_prepared(vault, mirror):
    """It may be a mount point or a new folder, so both remedies are given."""
    unmount(mirror)
    found = checks.keyring(load_settings())
    assert found.verdict == BROKEN
    assert "Mount it. If it is meant to be a new copy, run lockgate make-b" in found.finding


def test_a_bucket_that_is_not_there_is_named_and_then_filled(vault, mirror, s3_place):
    """The doctor says what is wrong, and is content once the command has run."""
    secret = mirror.with_name("secret")
    secret.write_text(s3_place.secret_key)
    with pytest.MonkeyPatch.context() as patch:
        bucket = f"s3+http://{s3_place.endpoint}/{s3_place.bucket}-keys"
        patch.setenv("LOCKGATE_KEYRING_MIRRORS", bucket)
        patch.setenv("LOCKGATE_KEYRING_ACCESS_KEY", s3_place.access_key)
        patch.setenv("LOCKGATE_KEYRING_SECRET_KEY_FILE", str(secret))
        assert "The bucket does not exist" in checks.keyring(load_settings()).finding
        assert "mirror-1 is a new copy" in make_buckets("--new-copy").stderr
        assert checks.keyring(load_settings()).verdict == OK


@pytest.mark.parametrize("name", ["KEYRING_MIRRORS", "KEYRING_URL", "BLOBS_URL"])
@pytest.mark.parametrize("address", ["/srv/keys", "s3://store.example/keys"])
def test_a_mistyped_address_is_told_how_to_be_written(mirror, monkeypatch, name, address):
    """The error names the setting that holds it."""
    monkeypatch.setenv(f"LOCKGATE_{name}", address)
    with pytest.raises(Invalid, match=f"LOCKGATE_{name} .*file:///"):
        compose.make_buckets(load_settings())
