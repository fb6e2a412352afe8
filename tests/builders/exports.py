"""A small installation to export, and checking an export by the commands that it gives itself."""

import errno
import hashlib
import json
import os
import random
import shutil
import sqlite3
import subprocess
import sys
from collections.abc import Iterable
from contextlib import closing
from pathlib import Path

import lxml.html
import pytest

from services.commands.export import folder
from services.storage.domain.records import LogLeaf
from services.storage.handlers import export_agreements as agreements
from shared.ports.vault import ObjectContext
from tests.builders.backups import ACTOR, Installation
from tests.security.canary.markers import Markers
from tests.security.canary.site import open_site
from tests.security.canary.story import Story
from tests.servers import program

RECIPIENT = "age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p"
"""The example of age's manual."""


def play_short_story(folder: Path) -> Story:
    """A case with a guest, a return and a withdrawn file, and a second case."""
    with open_site(folder) as site:
        story = Story(site)
        story.open_first_case()
        story._issue_requests(story.first, "school")
        story.returns = [
            story._upload_file(story.first, "school", "txt", f"Routine {story.mark(name)} visit.")
            for name in ("return", "wrong child")
        ]
        story.manager.post(f"/api/v1/documents/{story.returns[1]}/withdraw", reason="wrong-child")
        other = story.people["manager-2"]
        made = story.fill(other, "/api/v1/cases", "second", aware_at=story.instant(days=-5))
        story.markers.adopt("second id", made["id"])
        story.markers.adopt("second reference", made["reference"])
    return story


def copy_installation(story: Story, folder: Path) -> Installation:
    """The story's installation, for one test to change."""
    return Installation(shutil.copytree(story.site.folder, folder))


def agree_export(place: Installation, story: Story, case="", recipient="", second="partner") -> str:
    """The manager proposes and ``second``, if any, confirms; gives the export's id."""
    with place.vault() as vault:

        def agree(uow) -> str:
            ports = {"uow": uow, "log": vault.on_log}
            agreements.propose_export(case, recipient, story.ids["manager"], **ports)
            export = agreements.find_agreement(case, **ports).id
            if second:
                agreements.confirm_export(case, export, story.ids[second], **ports)
            return export

        return vault.turns.write(agree)


def count_entries(place: Installation, kind: str) -> int:
    """How many entries of a kind the log has."""
    with place.vault() as vault:
        return vault.turns.read(lambda uow: uow.count(LogLeaf, entry_kind=kind))


def add_objects(place: Installation, case: str, mebibytes: Iterable[int]) -> None:
    """Seal objects of these sizes, of which no other table knows."""
    with place.vault() as vault:
        for number, size in enumerate(mebibytes):
            name, piece = f"large-{size}-{number}", random.Random(number).randbytes(1 << 20)
            vault.seal(name, ObjectContext(case, name, 1, "original"), [piece] * size, ACTOR)


def run_process(place: Installation, *words: str | Path) -> subprocess.CompletedProcess[str]:
    """Python with these arguments and the installation's settings."""
    return subprocess.run(
        [sys.executable, *words],
        env=os.environ | place.environment, capture_output=True, text=True, check=False,
    )  # fmt: skip


def read_files(folder: Path) -> dict[str, bytes]:
    """Every file below a folder, by its path there."""
    files = (one for one in folder.rglob("*") if one.is_file())
    return {str(one.relative_to(folder)): one.read_bytes() for one in files}


def find_markers(markers: Markers, folder: Path) -> set[str]:
    """The markers in the contents and names of all files."""
    files = read_files(folder)
    return set().union(*map(markers.find, [*files.values(), " ".join(files).encode()]))


def list_documents(folder: Path) -> list[dict]:
    """The rows of every case's list of files."""
    lists = sorted(folder.glob("cases/*/files.json"))
    return [one for path in lists for one in json.loads(path.read_text())]


def check_manifest(folder: Path) -> None:
    """The manifests list exactly the files that are there, and every link of a page has its file."""
    files = read_files(folder)
    lines = b"".join(data for path, data in files.items() if path.endswith("SHA256SUMS"))
    assert sorted(lines.decode().splitlines()) == sorted(
        f"{hashlib.sha256(data).hexdigest()}  {path}"
        for path, data in files.items()
        if path not in {"SHA256SUMS", "SHA256SUMS.sig", "signer.pem"}
    )
    for page in folder.rglob("index.html"):
        for link in lxml.html.parse(page).xpath("//a/@href"):
            assert (page.parent / link.partition("#")[0]).is_file(), link


def passes_own_commands(folder: Path) -> bool:
    """Whether the commands on the index page accept the export."""
    program("openssl")
    script = lxml.html.parse(folder / "index.html").findtext(".//pre")
    return not subprocess.run(["sh", "-ec", script], cwd=folder, check=False).returncode


def make_key(file: Path) -> str:
    """Write a private key with age's own program; gives the public key."""
    subprocess.run([program("age-keygen"), "-o", file], check=True, capture_output=True)
    return subprocess.check_output(["age-keygen", "-y", file], text=True).strip()


def decrypt_export(folder: Path, key: Path) -> Path:
    """Follow the README of an encrypted export; gives the opened folder."""
    program("unzip")
    script = (folder / "README.txt").read_text().split("\n\n")[1].replace("KEY", str(key))
    subprocess.run(["sh", "-ec", script], cwd=folder, check=True, stdin=subprocess.DEVNULL)
    return folder / "opened"


def run_sql(place, service, statement, *values):
    """The first column of the rows of a statement."""
    file = min(place.folder.glob(f"databases/{service}.*"))
    with closing(sqlite3.connect(file)) as database, database:
        return [row[0] for row in database.execute(statement, values)]


def interrupt_export(place, out, *words, at=(folder.ClearFolder, "close")):
    """Run an export whose disk is full just before its end."""

    def refuse(*_):
        raise OSError(errno.ENOSPC, "full")

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(*at, refuse)
        assert "The disk is full" in place.run("export", "--out", out, *words).output
