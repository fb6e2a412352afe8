"""A copy of the keyring that is away is not taken for an empty one, and holds nothing else up."""

import errno
import os
import shutil
import socket
import threading
from dataclasses import replace
from pathlib import Path

import pytest
from click.testing import CliRunner

from services.cli import cli
from services.storage.maintenance.keyring_watch import KeyringWatch
from shared.adapters.keyring.blobs import BlobKeyring
from shared.adapters.keyring.stores import ErasableFolder
from shared.domain.errors import Conflict, Refused, Unavailable
from shared.files.durable import keep_first
from shared.ports.vault import Actor, ObjectContext
from shared.runtime import compose
from shared.settings import Settings, load_settings
from tests.builders.storage.disks import started, unmount

WHAT = ObjectContext("case-1", "doc-1", 1, "original", "")
WRITER, READER = Actor("per-1", "upload"), Actor("per-2", "release-read")


@pytest.fixture
def mirror(tmp_path: Path) -> Path:
    """The folder of the site's only mirror."""
    return tmp_path / "mirror"


@pytest.fixture
def settings(tmp_path: Path, mirror: Path, monkeypatch: pytest.MonkeyPatch) -> Settings:
    """A site that has started, and has sealed one object of one case."""
    (tmp_path / "data").mkdir()
    monkeypatch.setenv("LOCKGATE_DATA_DIR", str(tmp_path / "data"))
    monkeypatch.setenv("LOCKGATE_KEYRING_MIRRORS", f"file://{mirror}")
    assert CliRunner().invoke(cli, ["make-buckets"]).exit_code == 0
    vault = started(load_settings())
    vault.create_case("case-1")
    vault.seal("obj-1", WHAT, [b"words"], WRITER)
    return load_settings()


def read(vault) -> bytes:
    """Return the object that was sealed."""
    return b"".join(vault.open("obj-1", WHAT, READER).chunks())


def with_bucket(settings: Settings, port: int) -> Settings:
    """Return the settings with a bucket at this port as the only mirror."""
    secret = settings.data_dir.with_name("secret")
    secret.write_text("secret")
    return replace(
        settings,
        keyring_mirrors=(f"s3+http://127.0.0.1:{port}/keys",),
        keyring_access_key="keys",
        keyring_secret_key_file=secret,
    )


@pytest.mark.parametrize("away", ["share", "bucket"])
def test_a_lost_site_makes_no_root_key_while_its_mirror_is_away(settings, mirror, away):
    """No table lists the share, so its bare mount point looks like any empty folder."""
    shutil.rmtree(settings.data_dir)
    unmount(mirror)
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        lost = with_bucket(settings, closed.getsockname()[1]) if away == "bucket" else settings
        with pytest.raises(Unavailable, match="mirror-1"):
            compose.open_keys(lost)
    assert not compose.root_file(settings).exists()
    assert list(mirror.iterdir()) == []


def test_a_site_whose_databases_are_lost_does_not_start_empty(settings):
    """It still has its root key, as a site with a key server always has."""
    shutil.rmtree(settings.under_data("databases"))
    with pytest.raises(Conflict, match="site-data-lost"):
        started(settings)


def test_a_folder_that_cannot_be_read_is_not_empty(settings, mirror, monkeypatch):
    """Setup looks at the folders without opening them as stores."""
    shutil.rmtree(settings.data_dir)
    scandir = os.scandir

    def fail_on_the_mirror(folder):
        if Path(folder).is_relative_to(mirror):
            raise OSError(errno.EIO, "Input/output error")
        return scandir(folder)

    monkeypatch.setattr(os, "scandir", fail_on_the_mirror)
    with pytest.raises(Unavailable, match="errno=5"):
        compose.is_root_key_lost(settings, lambda: False, opens_stores=False)


def test_a_destruction_is_not_certified_on_a_bare_mount_point(settings, mirror):
    """Containers run ``make-buckets`` at every start."""
    vault = started(settings)
    unmount(mirror)
    vault.destroy_case("case-1", "per-a", "per-b")
    refused = CliRunner().invoke(cli, ["make-buckets"])
    assert (refused.exit_code, "--new-copy" in refused.output) == (1, True)
    vault.finish_destructions()
    assert vault.outstanding() == ["case-1"]
    assert list(mirror.iterdir()) == []


def test_an_empty_mirror_is_not_filled_unasked(settings, mirror):
    """It answers, as a new bucket does."""
    shutil.rmtree(mirror / "cases")
    vault = started(settings)
    assert vault.destroy_case("case-1", "per-a", "per-b") == ("mirror-1",)
    assert CliRunner().invoke(cli, ["make-buckets", "--new-copy"]).exit_code == 0
    vault.finish_destructions()
    assert vault.outstanding() == []


def test_a_silent_mirror_is_asked_once(settings):
    """The site starts and reads, refuses a new key, and leaves a destruction unfinished."""
    for number in range(2, 20):
        started(settings).create_case(f"case-{number}")
    asked = []
    with socket.create_server(("127.0.0.1", 0)) as server:
        threading.Thread(target=lambda: asked.append(server.accept()[0])).start()
        vault = started(with_bucket(settings, server.getsockname()[1]))
        assert read(vault) == b"words"
        with pytest.raises(Unavailable, match="mirror-1"):
            vault.create_case("case-20")
        assert vault.destroy_case("case-2", "per-a", "per-b") == ("mirror-1",)
        server.settimeout(0)
        with pytest.raises(BlockingIOError):
            server.accept()
    asked[0].close()


def test_a_tombstone_in_a_mirror_that_returns_ends_the_use_of_a_held_key(settings, mirror):
    """The database and the primary copy are from before the destruction."""
    BlobKeyring(ErasableFolder(mirror, 0)).erase("case-1")
    BlobKeyring(ErasableFolder(mirror, 0)).erase("case-1-sources")
    unmount(mirror)
    vault = started(settings)
    watch = KeyringWatch(vault)
    watch.tick()
    assert read(vault) == b"words"
    mirror.rmdir()
    mirror.with_suffix(".away").rename(mirror)
    watch.tick()
    with pytest.raises(Refused, match="destroyed"):
        read(vault)


def is_open(path: Path) -> bool:
    """Return whether this process has the file open."""
    return any(link.resolve() == path for link in Path("/proc/self/fd").iterdir())


@pytest.mark.parametrize("has_links", [True, False])
def test_a_key_is_replaced_on_a_share_that_cannot_rename_over_an_open_file(
    tmp_path, monkeypatch, has_links
):
    """Some clients of SMB delete the old file when the rename fails, and say that it is missing."""
    keyring, rename = BlobKeyring(ErasableFolder(tmp_path, 0)), os.rename
    keyring.keep("case-1", "key-1", b"old")
    [file] = tmp_path.glob("cases/*/keys/*")
    is_busy = False

    def rename_as_smb(source, target, **folders):
        if file.exists() and (is_busy or is_open(file)):
            file.unlink()
            raise FileNotFoundError(errno.ENOENT, "No such file or directory")
        rename(source, target, **folders)

    def refuse_link(*_names, **_folders):
        raise OSError(errno.EOPNOTSUPP, "Operation not supported")

    monkeypatch.setattr(os, "rename", rename_as_smb)
    if not has_links:
        monkeypatch.setattr(os, "link", refuse_link)
    keyring.replace("case-1", "key-1", b"new")
    is_busy = True
    with pytest.raises(Unavailable):
        keyring.replace("case-1", "key-1", b"newer")
    assert keyring.find("case-1", "key-1") == b"new"
    assert list((tmp_path / ".temporary").iterdir()) == []


def test_a_bucket_is_reached_through_the_proxy(settings, monkeypatch):
    """The proxy asks for no password here, but is given the one in its address."""
    heard = []

    def refuse(server):
        with server.accept()[0] as client:
            heard.append(client.recv(4096))
            client.sendall(b"HTTP/1.1 403 Forbidden\r\n\r\n")
        server.close()

    proxy = socket.create_server(("127.0.0.1", 0))
    proxy.settimeout(10)
    for name in ("https_proxy", "no_proxy", "NO_PROXY"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("HTTPS_PROXY", f"http://ann:pw@127.0.0.1:{proxy.getsockname()[1]}")
    listening = threading.Thread(target=refuse, args=(proxy,))
    listening.start()
    behind = replace(with_bucket(settings, 0), keyring_mirrors=("s3+https://keys.invalid/keys",))
    assert compose.open_keyring(behind).away() == ("mirror-1",)
    listening.join()
    assert heard[0].startswith(b"CONNECT keys.invalid:443")
    assert b"Basic YW5uOnB3" in heard[0]


def test_a_refused_start_leaves_nothing_in_the_way_of_a_restore(settings):
    """Somebody has put the root key back, and starts the site before restoring it."""
    root_key = compose.root_file(settings).read_bytes()
    shutil.rmtree(settings.data_dir)
    settings.under_data("keys").mkdir(parents=True, mode=0o700)
    keep_first(compose.root_file(settings), root_key)
    refused = CliRunner().invoke(cli, ["add-administrator", "Pat Example", "pat@example.org"])
    assert "site-data-lost" in refused.output
    assert list(settings.data_dir.rglob("*.pem")) == []


def test_no_rotation_begins_while_a_mirror_is_away(settings, mirror):
    """It would fail with the root key already replaced, and the safe copy out of date."""
    root_key = compose.root_file(settings).read_bytes()
    unmount(mirror)
    assert CliRunner().invoke(cli, ["keys", "rotate-root"]).exit_code == 1
    assert compose.root_file(settings).read_bytes() == root_key
