"""A disk that is not mounted: nothing is written in its place, and nothing is taken for lost."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from services.hosting.composition import Ground, build_storage, system_clock
from services.hosting.identity import on_one_machine
from services.storage.sealing.vault import StorageVault
from shared.domain.errors import Unavailable
from shared.ports.vault import Actor, ObjectContext
from shared.runtime import compose
from shared.settings import Settings, load_settings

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


def started(settings: Settings) -> StorageVault:
    """Storage as any start composes it."""
    keys, clock = compose.open_keys(settings), system_clock()
    identity = on_one_machine(settings.under_data("keys"), keys)
    ground = Ground(settings, identity, compose.open_bus(settings, clock), clock)
    return build_storage(ground, ground.units("storage"), keys, lambda _: "")[1]


def read(vault: StorageVault) -> bytes:
    """The object that was sealed before."""
    return b"".join(vault.open("obj-1", WHAT, READER).chunks())


def unmount(disk: Path) -> None:
    """Leave the empty mount point."""
    disk.rename(disk.with_suffix(".away"))
    disk.mkdir()


def mount(disk: Path) -> None:
    """Put back what was there."""
    disk.rmdir()
    disk.with_suffix(".away").rename(disk)


@pytest.mark.parametrize("before", ["this version", "an older one"])
def test_nothing_takes_the_place_of_a_disk_that_is_away(
    settings: Settings, tmp_path: Path, before: str
) -> None:
    """Neither a start nor a running process writes there, and all is as it was with the disk back."""
    settings.data_dir.mkdir()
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
    """A new mirror is filled from the other copy, after ``lockgate make-buckets``."""
    settings.data_dir.mkdir()
    started(settings).create_case("case-1")
    more = replace(
        settings, keyring_mirrors=(*settings.keyring_mirrors, f"file://{tmp_path}/second")
    )
    assert started(more).ring.keyring.away() == ("mirror-2",)
    assert compose.make_buckets(more) == 4
    assert started(more).ring.keyring.away() == ()
    assert (tmp_path / "second" / "cases" / "case-1").is_dir()
