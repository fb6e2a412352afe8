"""An export that is killed, or whose disk fills, is resumed to the same documents."""

import json
import random
import shutil
import signal
import sys
from pathlib import Path

import pytest

from tests.builders import exports as kit
from tests.builders.backups import Installation
from tests.faults.frame import SEED, WIDE, Outcome, Report
from tests.faults.small_disk import found_in_namespace, full, mounted

pytestmark = pytest.mark.long

_KILLED = """
import itertools, os, signal, sys, services.cli
last, calls, fsync = int(sys.argv.pop(1)), itertools.count(1), os.fsync
os.fsync = lambda file: os.kill(os.getpid(), signal.SIGKILL) if next(calls) == last else fsync(file)
services.cli.main()
"""


@pytest.fixture(scope="module")
def story(tmp_path_factory):
    """Two cases, one with a large document."""
    played = kit.play_short_story(tmp_path_factory.mktemp("story"))
    kit.add_objects(Installation(played.site.folder), played.first.id, [2])
    return played


def judge_export(place: Installation, out: Path, key: Path, wanted: list[dict]) -> Outcome:
    """Compare a resumed export with one that nothing disturbed."""
    if not (out / "SHA256SUMS").exists() or (out / "unfinished").exists():
        return Outcome(1, stuck=1)
    kit.check_manifest(out)
    opened = kit.decrypt_export(out, key) if (out / "parts").exists() else out
    kit.check_manifest(opened)
    found = kit.list_documents(opened)
    return Outcome(
        1,
        lost=sum(one not in found for one in wanted) + (not kit.passes_own_commands(opened)),
        doubled=max(0, len(found) - len(wanted)),
        stuck=int(kit.count_entries(place, "export.finished") != 1),
    )


def prepare_export(story, folder: Path, recipient: str) -> tuple[Installation, list]:
    """A fresh installation with an agreement, and the command for it."""
    place = kit.copy_installation(story, folder / "data")
    kit.agree_export(place, story, recipient=recipient)
    return place, ["export", "--out", folder / "out", "--recipient", recipient]


@pytest.fixture(scope="module")
def wanted(story, tmp_path_factory) -> list[dict]:
    """The documents of an undisturbed export."""
    place, words = prepare_export(story, tmp_path_factory.mktemp("undisturbed"), "")
    assert place.run(*words).exit_code == 0
    return kit.list_documents(words[2])


def test_a_killed_export_is_resumed(story, wanted, tmp_path: Path, faults: Report) -> None:
    """SIGKILL before a random fsync, and while the finished files move into place."""
    key, chance, outcome = tmp_path / "key", random.Random(SEED), Outcome()
    for recipient in ("", kit.make_key(key)):
        place, words = prepare_export(story, tmp_path / f"counted{recipient}", recipient)
        calls: list[int] = []
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr("os.fsync", calls.append)
            assert place.run(*words).exit_code == 0
        late = len(calls) - 3
        for last in (late, *chance.sample(range(1, late), 2 if WIDE else 1)):
            place, words = prepare_export(story, tmp_path / f"{last}{recipient}", recipient)
            killed = kit.run_process(place, "-c", _KILLED, str(last), *words)
            assert killed.returncode == -signal.SIGKILL, killed.stderr
            assert not (words[2] / "SHA256SUMS").exists()
            assert not (recipient and kit.find_markers(story.markers, words[2]))
            place.run(*words)
            outcome += judge_export(place, words[2], key, wanted)
    faults.row(
        "an export killed and resumed", outcome, "SIGKILL before an fsync; clear and encrypted"
    )


def test_an_export_to_a_full_disk_is_resumed(story, wanted, tmp_path: Path, faults: Report) -> None:
    """The error says what to do, and no partial file or manifest is left."""
    key, outcome = tmp_path / "key", Outcome()
    for recipient in ("", kit.make_key(key)):
        folder = tmp_path / f"to{recipient}"
        place, _ = prepare_export(story, folder, recipient)
        refusals = found_in_namespace("tests.faults.test_export", folder, recipient)
        assert refusals == {left: [True, ["unfinished"], []] for left in ("0", "20", "400")}
        outcome += judge_export(place, folder / "out", key, wanted) + Outcome(len(refusals) - 1)
    faults.row("an export to a full disk", outcome, "a real small disk; clear and encrypted")


def export_to_small_disk(folder: Path, recipient: str) -> dict[int, list]:
    """By the pages that were free: whether the error is clear, what is there, and what is partial."""
    disk, place, refusals = mounted(folder / "disk", 16), Installation(folder / "data"), {}
    out = disk / "out"
    words = ("export", "--out", out, "--recipient", recipient)
    for left in (0, 20, 400):
        with full(disk, left):
            done = place.run(*words)
        refusals[left] = [
            done.exit_code == 1 and "The disk is full" in done.output,
            [one.name for one in out.iterdir()],
            [one.name for one in (*out.rglob("partial"), *out.rglob("*.bin"))],
        ]
    place.run(*words)
    shutil.copytree(out, folder / "out")
    return refusals


if __name__ == "__main__":
    sys.stdout.write(json.dumps(export_to_small_disk(Path(sys.argv[1]), sys.argv[2])))
