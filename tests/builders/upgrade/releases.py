"""Earlier releases, taken from the repository's history and run on a data folder."""

import compileall
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from services.commands.demo.command import wait_until_up
from services.commands.demo.stories.client import Player, wait_for
from services.commands.doctor.check import BROKEN, OK
from services.commands.doctor.conversions import check_conversions
from shared.settings import Settings
from tests.builders.upgrade.paused_copies import (
    await_search,
    lift_pauses_in_vault,
    look_again_if_busy,
)
from tests.environment import get_model_settings
from tests.installations import PROJECT
from tests.servers import absent, program

RELEASE = "2006008"
COMMAND = (sys.executable, "-m", "services.cli")
PATIENT_COMMAND = (sys.executable, str(Path(__file__).with_name("patient_demo.py")))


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
    for built in ("web/static/govuk", "font_files", "word_files"):
        shutil.copytree(PROJECT / "shared" / built, folder / "shared" / built)
    for package in ("services", "shared"):  # its sandbox and verifier take no path from outside
        with (folder / package / "__init__.py").open("a") as file:
            file.write(Path(__file__).with_name("missing_calls.py").read_text())
    compileall.compile_dir(folder, quiet=1)  # as `make venv` does: the sandbox writes no bytecode
    return folder


def environment(source: Path, settings: Settings) -> dict[str, str]:
    """The variables of an installation on one machine, and no path to other code."""
    kept = {k: v for k, v in os.environ.items() if not k.startswith(("LOCKGATE_", "PYTHONPATH"))}
    if (source / "services/redaction/ner").is_dir():  # a release refuses an unknown setting
        kept |= get_model_settings()
    if "CLOCK_SECONDS_BEHIND" in kept:  # see ``stored_site``
        kept["PYTHONPATH"] = f"{source}:{Path(__file__).with_name('clock_set_back')}"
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


def list_documents_to_close(settings: Settings) -> list[str]:
    """The references in the first part of ``copies-to-close``, which the start itself closes."""
    closing, _, _unasked = lockgate(PROJECT, settings, "copies-to-close").partition("\n\n")
    return re.findall(r"H-\d+", closing)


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


def _are_cases_converted(settings: Settings) -> bool:
    with look_again_if_busy():
        found = check_conversions(settings)
    assert found.verdict != BROKEN, found.finding
    return found.verdict == OK


@contextmanager
def run_site(source: Path, settings: Settings) -> Iterator[None]:
    """Serve the data folder with the code in ``source``."""
    with subprocess.Popen(
        [*COMMAND, "run"], cwd=source, env=environment(source, settings), stdout=subprocess.DEVNULL
    ) as process:
        try:
            wait_until_up(settings, process)
            if source == PROJECT:
                wait_for("the cases' conversion", lambda: _are_cases_converted(settings))
                await_search(settings)
                lift_pauses_in_vault(settings)
            yield
            await_rest(source, settings)
        finally:
            process.terminate()


def bundle_of(reader: Player) -> bytes:
    """The one bundle that was released to this person."""
    (released,) = reader.api("GET", "/library/api/v1/releases")
    return reader.call("GET", f"/library/api/v1/releases/{released['id']}/bundle").content
