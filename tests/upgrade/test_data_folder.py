"""A data folder that release 0.1.0 wrote opens, whole.

The release is taken from the repository's history and plays its own demo, so that no key is kept
here.
"""

from __future__ import annotations

import io
import json
import os
import shutil
import subprocess
import sys
import zipfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from services.commands.demo.client import Player, wait_for
from services.commands.demo.command import players, wait_until_up
from shared.settings import Settings
from shared.web import assets
from tests.environment import RULES_ALONE
from tests.installations import PROJECT, Lockgate, fresh_settings
from tests.servers import absent, program

RELEASE = "2006008"
COMMAND = (sys.executable, "-m", "services.cli")
PATIENT_COMMAND = (sys.executable, str(Path(__file__).with_name("patient_demo.py")))


@pytest.fixture
def release(tmp_path: Path) -> Path:
    """The source of 0.1.0."""
    program("tesseract")  # its demo waits for ever without it
    return extract_release(RELEASE, tmp_path)


def extract_release(commit: str, tmp_path: Path) -> Path:
    """A folder with the source of a commit."""
    taken = subprocess.run(
        [program("git"), "archive", commit, "services", "shared"],
        cwd=PROJECT, capture_output=True, check=False,
    )  # fmt: skip
    if taken.returncode:
        absent(f"the repository's history, with commit {commit}")
    folder = tmp_path / "release"
    folder.mkdir()
    subprocess.run([program("tar"), "-x", "-C", folder], input=taken.stdout, check=True)
    shutil.copytree(assets.FOLDER / "govuk", folder / "shared" / "web" / "static" / "govuk")
    return folder


def environment(source: Path, settings: Settings) -> dict[str, str]:
    """The variables of an installation on one machine, and no path to other code."""
    kept = {k: v for k, v in os.environ.items() if not k.startswith(("LOCKGATE_", "PYTHONPATH"))}
    if source == PROJECT:  # an earlier release refuses a setting that it does not know
        kept |= RULES_ALONE
    return kept | {
        "LOCKGATE_DATA_DIR": str(settings.data_dir),
        "LOCKGATE_BASE_URL": settings.base_url,
        "LOCKGATE_PORT": settings.base_url.rpartition(":")[2],
    }


def lockgate(source: Path, settings: Settings, *words: str, command=COMMAND) -> str:
    """What the command of the code in ``source`` prints; it must end well."""
    done = subprocess.run(
        [*command, *words],
        cwd=source, env=environment(source, settings), capture_output=True, text=True, check=False,
    )  # fmt: skip
    assert done.returncode == 0, done.stdout[-3000:] + done.stderr[-3000:]
    return done.stdout


def play_whole_story(source: Path, settings: Settings) -> None:
    """Have the code in ``source`` play its whole story at its running site."""
    demo = ("demo", "--story", "whole", "--url", settings.base_url, "--out", "received")
    lockgate(source, settings, *demo, command=PATIENT_COMMAND)


def await_rest(source: Path, settings: Settings) -> None:
    """Wait until no event or email is under way: fsck of a stopped site calls those lost."""

    def is_at_rest() -> bool:
        account = subprocess.run(
            [*COMMAND, "fsck"],
            cwd=source, env=environment(source, settings), capture_output=True, check=False,
        )  # fmt: skip
        sys.stdout.write(account.stdout.decode())
        return account.returncode == 0

    wait_for("the site to come to rest", is_at_rest)


@contextmanager
def run_site(source: Path, settings: Settings) -> Iterator[None]:
    """Serve the data folder with the code in ``source``."""
    with subprocess.Popen(
        [*COMMAND, "run"], cwd=source, env=environment(source, settings), stdout=subprocess.DEVNULL
    ) as process:
        try:
            wait_until_up(settings, process)
            yield
            await_rest(source, settings)
        finally:
            process.terminate()


def bundle_of(reader: Player) -> bytes:
    """The one bundle that was released to this person."""
    (released,) = reader.api("GET", "/library/api/v1/releases")
    return reader.call("GET", f"/library/api/v1/releases/{released['id']}/bundle").content


@pytest.mark.slow
@pytest.mark.long
def test_the_data_folder_of_the_first_release_opens_whole(release: Path, tmp_path: Path) -> None:
    """It migrates, is accounted for, its log verifies, and the reviewer gets the same bytes."""
    settings = fresh_settings(tmp_path / "data")
    assert lockgate(release, settings, "--version").split()[-1] == "0.1.0"
    with run_site(release, settings):
        lockgate(release, settings, "demo", "--url", settings.base_url, "--out", "received")
        reviewer = players(settings)["reviewer"]
        before = bundle_of(reviewer)
    with zipfile.ZipFile(io.BytesIO(before)) as archive:
        assert sum(name.endswith(".pdf") for name in archive.namelist()) >= 4

    lockgate(PROJECT, settings, "migrate")
    account = json.loads(lockgate(PROJECT, settings, "fsck", "--deep", "--json"))
    assert account["log"]["size"] > 100
    lockgate(PROJECT, settings, "log", "verify")
    new = Lockgate(settings)
    try:
        assert bundle_of(reviewer) == before
    finally:
        new.stop()
