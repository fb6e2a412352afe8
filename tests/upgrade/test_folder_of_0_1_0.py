"""A data folder that release 0.1.0 wrote opens, whole.

The release is taken from the repository's history and plays its own demo, so that no key is kept
here.
"""

import io
import json
import zipfile
from pathlib import Path

import pytest

from services.commands.demo.command import players
from tests.builders.upgrade.closing_copy import RELEASES, check_old_copy_closes
from tests.builders.upgrade.releases import (
    RELEASE,
    bundle_of,
    extract_release,
    lockgate,
    run_site,
)
from tests.installations import PROJECT, Lockgate, fresh_settings
from tests.servers import program


@pytest.fixture
def release(tmp_path: Path) -> Path:
    """The source of 0.1.0."""
    program("tesseract")  # its demo waits for ever without it
    return extract_release(RELEASE, tmp_path)


@pytest.mark.slow
@pytest.mark.long
def test_the_data_folder_of_the_first_release_opens_whole(release: Path, tmp_path: Path) -> None:
    """It migrates, is accounted for, its log verifies, and the reviewer gets the same bytes."""
    settings = fresh_settings(tmp_path / "data")
    assert lockgate(release, settings, "--version").split()[-1] == "0.1.0"
    with run_site(release, settings):
        lockgate(release, settings, "demo", "--url", settings.base_url, "--out", "received")
        people = players(settings)
        reviewer = people["reviewer"]
        before, given_before = bundle_of(reviewer), reviewer.api("GET", RELEASES)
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
    check_old_copy_closes(settings, people, given_before)
