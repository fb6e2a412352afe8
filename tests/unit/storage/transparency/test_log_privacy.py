"""A stranger gets checkpoints and hashes: enough to check the log, and nothing about a case."""

import json
import shutil
from pathlib import Path

import pytest
from click.testing import CliRunner

from services.cli import cli
from services.storage.domain.records import LogLeaf
from services.storage.fsck import public
from services.storage.transparency import log, tiles
from services.storage.transparency.export import export_log
from services.storage.transparency.publishing import Publisher, Publishing
from shared.domain.errors import Conflict, Corrupt, Invalid
from shared.ports.vault import LogEntry
from tests.builders.storage.room import Room, service, sqlite_url
from tests.builders.storage.tiles import change, grow, verified

REPORT = "5e" * 32
PUBLISHED = LogEntry("report", "object.sealed", "case-1", {"sha256": REPORT})
DECLINED = LogEntry(
    "choice", "record-added", "case-1", {"record": "family-choice", "outcome": "no"}
)
SECRETS = {REPORT, "case-1", "family-choice", "record-added", "2026-03-02"}


def publish(room: Room, home: Path) -> Path:
    """Publish as a site that has the setting switched on; the public folder."""
    Publisher(room.units, room.log, room.clock, Publishing(home, entries=True)).publish()
    return home / "public"


def find_in_folder(folder: Path) -> set[str]:
    """The secrets that a plain web server would serve from a folder."""
    content = b"".join(one.read_bytes() for one in folder.rglob("*") if one.is_file())
    return {one for one in SECRETS if one.encode() in content}


def find_on_site(room: Room, home: Path) -> set[str]:
    """The secrets that the site gives to somebody who is not signed in."""
    client = service(room, publishing=Publishing(home, entries=True))[0].web.test_client()
    paths = [f"tile/{kind}/{one}" for kind in (0, "entries") for one in ("000", "000.p/3")]
    content = b"".join(client.get(f"/tlog/{path}").data for path in ("checkpoint", *paths))
    return {one for one in SECRETS if one.encode() in content}


@pytest.fixture
def reviewed(room: Room) -> Room:
    """A log of 300 entries, in which a father declined and a report was published."""
    room.vault.log(DECLINED)
    room.vault.log(PUBLISHED)
    grow(room, 300)
    return room


def test_a_published_report_leads_to_no_case(reviewed: Room, tmp_path: Path):
    """Neither the site nor its folder has the report's hash, a case, a kind or a time."""
    assert find_in_folder(publish(reviewed, tmp_path)) == set()
    assert find_on_site(reviewed, tmp_path) == set()


def test_the_leak_is_seen_when_every_file_is_public(reviewed: Room, tmp_path: Path, monkeypatch):
    """The control of the test above."""
    monkeypatch.setattr(tiles, "is_public", lambda _path: True)
    assert find_in_folder(publish(reviewed, tmp_path)) == SECRETS
    assert find_on_site(reviewed, tmp_path) == SECRETS


def test_entries_that_an_earlier_release_published_are_withdrawn(reviewed: Room, tmp_path: Path):
    """The site refuses them at once, and they leave the folder though the log has not grown."""
    for _ in range(2):  # an older worker beside this one may write them again
        shutil.rmtree(tmp_path / "public", ignore_errors=True)
        export_log(reviewed.units, reviewed.log, tmp_path / "public")
        assert find_on_site(reviewed, tmp_path) == set()
        assert find_in_folder(publish(reviewed, tmp_path)) == set()
        assert verified(reviewed, tmp_path / "public").ok


def test_a_damaged_log_withdraws_its_entries_and_keeps_them(reviewed: Room, tmp_path: Path):
    """They may be the only evidence of what the database held."""
    export_log(reviewed.units, reviewed.log, tmp_path / "public")
    grow(reviewed, 320)
    change(reviewed, "DELETE FROM log_leaf WHERE id = '000000000310'")
    with pytest.raises(Corrupt, match="log-differs"):
        publish(reviewed, tmp_path)
    assert find_in_folder(tmp_path / "public") == set()
    assert find_in_folder(tmp_path / "withdrawn-entries") == SECRETS


def test_entries_are_not_exported_to_the_public_folder(reviewed: Room, tmp_path: Path):
    """The auditor is told to choose another."""
    with pytest.raises(Invalid, match="log-folder-public"):
        export_log(reviewed.units, reviewed.log, publish(reviewed, tmp_path))


def test_knowing_an_entry_and_its_time_does_not_give_its_hash(room: Room, tmp_path: Path):
    """Even with the log's key the same facts hash differently, appended alone or in a group."""
    twin = Room(sqlite_url(tmp_path / "twin"))
    hashes = set()
    for one in (room, twin):
        with one.units() as uow:
            given = [room.log.append(uow, DECLINED), *room.log.append_many(uow, [PUBLISHED])]
        hashes |= {receipt.entry_hash for receipt in given}
    twin.close()
    assert len(hashes) == 4


@pytest.mark.parametrize("salted", [True, False])
def test_an_append_is_repeated_after_a_restart(room: Room, monkeypatch, *, salted: bool):
    """The first receipt comes again, also for an entry without salt; other facts are refused."""
    with monkeypatch.context() as patch, room.units() as uow:
        if not salted:
            patch.setattr(log, "_draw_salt", lambda: "")
        first, twice = room.log.append_many(uow, [DECLINED, DECLINED])
        uow.commit()
    restarted = log.Log(room.log.signer, room.clock)
    room.clock.move(minutes=1)
    with room.units() as uow:
        assert (b"log_salt" in uow.find(LogLeaf, entry="choice")[0].body) is salted
        assert restarted.append(uow, DECLINED) == first == twice
        assert restarted.append_many(uow, [DECLINED]) == [first]
        with pytest.raises(Conflict, match="log-entry-differs"):
            restarted.append(uow, LogEntry("choice", "record-added", "case-1", {"outcome": "yes"}))


def test_a_caller_cannot_choose_the_salt(room: Room):
    """Nor is a fact of that name silently replaced."""
    with pytest.raises(Invalid, match="log-entry"):
        room.vault.log(LogEntry("e", "test.entry", "case-1", {"log_salt": "0"}))


def test_a_receipt_is_checked_against_hashes_alone(reviewed: Room, tmp_path: Path):
    """A true receipt holds, and one for another entry does not."""
    folder, given = publish(reviewed, tmp_path), reviewed.vault.log(DECLINED)
    claim = {"index": given.index, "proof": given.proof, "checkpoint": given.checkpoint}
    true, false = (
        json.dumps({"fields": {"log": claim | {"leaf_hash": leaf}}})
        for leaf in (given.entry_hash, REPORT)
    )
    assert verified(reviewed, folder, true).ok
    problems = verified(reviewed, folder, false).problems
    assert public.Problem(given.index, "differs-from-receipt") in problems


@pytest.mark.parametrize("path", ["tile/0/000", "tile/0/001.p/44", "tile/1/000.p/1"])
def test_a_damaged_tile_is_found_without_entries(reviewed: Room, tmp_path: Path, path: str):
    """A flipped bit, a byte less or more, or no file."""
    folder = publish(reviewed, tmp_path)
    data = (folder / path).read_bytes()
    for spoilt in (bytes([data[0] ^ 1]) + data[1:], data[:-1], data + b"\0"):
        (folder / path).write_bytes(spoilt)
        assert not verified(reviewed, folder).ok
    (folder / path).unlink()
    assert not verified(reviewed, folder).ok


def test_the_verifier_says_what_needs_an_auditor(reviewed: Room, tmp_path: Path):
    """Hashes alone never pass for an export, and do not satisfy ``--entries``."""
    folder, export = publish(reviewed, tmp_path), tmp_path / "export"
    export_log(reviewed.units, reviewed.log, export)
    for words, status, hashes_only in (
        ([str(folder)], 0, True),
        ([str(folder), "--entries"], 1, False),
        ([str(export), "--entries"], 0, False),
    ):
        done = CliRunner().invoke(cli, ["log", "verify", *words])
        assert (done.exit_code, "needs an auditor" in done.output) == (status, hashes_only)
        assert public.main(["log", *words, "--key", str(folder / "key")]) == status
    shutil.copy(folder / "hashes-only", export)
    (export / "tile/entries/001.p/44").unlink()
    assert not verified(reviewed, export).ok
