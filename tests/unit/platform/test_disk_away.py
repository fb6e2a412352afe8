"""A disk that is not mounted: nothing is written in its place, and nothing is taken for lost."""

import errno
import os
from dataclasses import replace
from pathlib import Path

import pytest

from services.commands.stores.make_buckets import prepare_stores
from services.storage.metrics import look_at_keyring
from services.storage.sealing.vault import StorageVault
from shared.domain.errors import Unavailable
from shared.observe.metrics import METRICS
from shared.ports.vault import Actor, ObjectContext
from shared.runtime import compose
from shared.settings import Settings, load_settings
from tests.builders.deploy.shares import MountTables
from tests.builders.storage.disks import started, unmount

WHAT = ObjectContext("case-1", "doc-1", 1, "original", "")
WRITER, READER = Actor("per-1", "upload"), Actor("per-2", "release-read")


@pytest.fixture
def settings(tmp_path: Path) -> Settings:
    """One machine, with objects and the keyring's mirror on disks of their own."""
    return replace(
        load_settings(),
        data_dir=tmp_path / "data",
        blobs_url=f"file://{tmp_path}/objects",
        keyring_mirrors=(f"file://{tmp_path}/mirror",),
    )


def read(vault: StorageVault) -> bytes:
    """The object that was sealed before."""
    return b"".join(vault.open("obj-1", WHAT, READER).chunks())


def mount(disk: Path) -> None:
    """Put back what was there."""
    disk.rmdir()
    disk.with_suffix(".away").rename(disk)


@pytest.mark.parametrize("before", ["this version", "an older one"])
def test_nothing_takes_the_place_of_a_disk_that_is_away(
    settings: Settings, tmp_path: Path, before: str
) -> None:
    """Neither a start nor a running process writes there, and all is as it was with the disk back."""
    compose.make_buckets(settings)
    vault = started(settings)
    vault.create_case("case-1")
    vault.seal("obj-1", WHAT, [b"words"], WRITER)
    if before == "an older one":
        settings.under_data("stores-in-use").unlink()
    disks = (tmp_path / "objects", tmp_path / "mirror")
    for disk in disks:
        unmount(disk)

    for one in (vault, started(settings)):
        with pytest.raises(Unavailable, match="blob-unavailable"):
            read(one)
        with pytest.raises(Unavailable, match="blob-unavailable"):
            one.seal("obj-2", replace(WHAT, document="doc-2"), [b"new"], WRITER)
        assert one.ring.keyring.away() == ("mirror-1",)
    assert [list(disk.iterdir()) for disk in disks] == [[], []]

    for disk in disks:
        mount(disk)
    assert read(vault) == b"words"
    assert vault.ring.keyring.away() == ()


def test_an_empty_disk_is_taken_when_somebody_says_so(settings: Settings, tmp_path: Path) -> None:
    """A new mirror is filled from the other copy, after ``lockgate make-buckets --new-copy``."""
    compose.make_buckets(settings)
    started(settings).create_case("case-1")
    more = replace(
        settings, keyring_mirrors=(*settings.keyring_mirrors, f"file://{tmp_path}/second")
    )
    assert started(more).ring.keyring.away() == ("mirror-2",)
    assert prepare_stores(more, warn=print, allows_new_copy=True) == 4
    assert started(more).ring.keyring.away() == ()
    assert (tmp_path / "second" / "cases" / "case-1").is_dir()


def test_the_folder_below_an_unmounted_share_is_no_mirror(
    settings: Settings, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """It was the mirror once, and looks like one. It takes no key, and ends no destruction."""
    compose.make_buckets(settings)
    vault, mirror = started(settings), tmp_path / "mirror"
    vault.create_case("case-1")
    before = sorted(mirror.rglob("*"))
    tables = MountTables(tmp_path, monkeypatch)
    tables.expect(mirror)
    tables.mount(mirror, "ext4", "/dev/sda1")  # as systemd mounts a unit's folder on itself

    for running in (vault, started(settings)):
        with pytest.raises(Unavailable, match="keyring-unavailable"):
            running.create_case("case-2")
        assert running.destroy_case("case-1", "per-a", "per-b") == ("mirror-1",)
    assert sorted(mirror.rglob("*")) == before
    assert vault.ring.keyring.ids("case-2") == ()
    look_at_keyring(vault.ring.keyring)
    assert 'lockgate_keyring_copies{state="away"} 1' in METRICS.render()

    tables.mount(mirror)
    vault.create_case("case-2")
    vault.finish_destructions()
    assert vault.outstanding() == []
    assert not list(mirror.glob("cases/case-1/keys/*"))


@pytest.mark.parametrize("prepare", [started, compose.make_buckets])
def test_no_mirror_is_made_below_an_unmounted_share(
    settings: Settings, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, prepare
) -> None:
    """Neither a first start nor ``lockgate make-buckets`` prepares the bare mount point."""
    settings.data_dir.mkdir()
    (tmp_path / "mirror").mkdir()
    MountTables(tmp_path, monkeypatch).expect(tmp_path / "mirror", "cifs")
    with pytest.raises(Unavailable, match="share is not mounted"):
        prepare(settings)
    assert list((tmp_path / "mirror").iterdir()) == []


def test_a_site_starts_while_its_share_gives_errors(
    settings: Settings, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A share whose server has gone stays mounted, and fails every listing."""
    compose.make_buckets(settings)
    vault = started(settings)
    vault.create_case("case-1")
    vault.seal("obj-1", WHAT, [b"words"], WRITER)
    scandir = os.scandir

    def fail_on_the_share(folder):
        path = Path(f"/proc/self/fd/{folder}") if isinstance(folder, int) else Path(folder)
        if path.resolve().is_relative_to(tmp_path / "mirror"):
            raise OSError(errno.EIO, "Input/output error")
        return scandir(folder)

    with monkeypatch.context() as patch:
        patch.setattr(os, "scandir", fail_on_the_share)
        vault = started(settings)
        assert vault.ring.keyring.away() == ("mirror-1",)
        assert read(vault) == b"words"
