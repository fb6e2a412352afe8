"""Exports of whole stories: checked with ordinary tools, complete, and in constant memory."""

import base64
import hashlib
import json
import re
import shutil
from pathlib import Path

import pytest

from services.commands.demo.stories.whole_story import WholeStory
from services.commands.export import command
from shared.ports.vault import LogEntry
from tests.builders import exports as kit
from tests.builders.backups import Installation
from tests.installations import Apart
from tests.security.canary.site import open_site
from tests.security.canary.story import Story

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("without_ocr")]

_NOT_KEPT = {
    "idempotency key",
    "redaction/table/changes.shown_copies",
    "redaction/table/confirmations.shown_copies",
    "uploads.media_type",
    "second uploads.media_type",
    "token of the reviewer",
}
_PRIVATE = {"library/releases/files/pages/note.text", "redaction/chronology/marks.note"}
_OF_NO_CASE = "account_change agency contact delivery object person pool_reviewer scrub year_count"
_MEASURED = """
import atexit, pathlib, services.cli
atexit.register(lambda: print(pathlib.Path("/proc/self/status").read_text()))
services.cli.main()
"""


def find_operator(installation) -> Installation:
    """The settings that the operator's commands have."""
    if isinstance(installation, Apart):
        return Installation(
            installation.home("storage"), installation.environment("storage", "web")
        )
    settings = installation.settings
    database = {
        "LOCKGATE_DATABASE_URL": settings.database_url,
        "LOCKGATE_DATABASE_PASSWORD_FILE": str(settings.database_password_file),
    }
    return Installation(settings.data_dir, database if settings.database_url else {})


def measure_export(story: WholeStory, place: Installation, out: Path, recipient: str = "") -> float:
    """Agree on the page and export every case; gives the command's peak memory in MiB."""
    page, partner = "/library/export", story.players["la-partner"]
    story.players["manager"].submit(page, page, step="propose", recipient=recipient)
    shown = partner.browser().get(partner.base + page).text
    partner.submit(page, page, step="confirm", export=re.search(r'value="(exp-\w+)', shown)[1])
    done = kit.run_process(place, "-c", _MEASURED, "export", "--out", out, "--recipient", recipient)
    assert done.returncode == 0, done.stderr
    shown = partner.browser().get(partner.base + page).text
    for name in ("SHA256SUMS", "signer.pem"):
        assert hashlib.sha256((out / name).read_bytes()).hexdigest() in shown
    peak = int(re.search(r"VmHWM:\s*(\d+)", done.stdout)[1]) / 1024
    size = sum(one.stat().st_size for one in out.rglob("*")) >> 20
    print(f"{out.name}: {size} MiB exported in {peak:.0f} MiB of memory")  # noqa: T201
    return peak


def hash_tree(leaves: list[bytes]) -> bytes:
    """The root of RFC 6962."""
    if len(leaves) == 1:
        return hashlib.sha256(b"\0" + leaves[0]).digest()
    half = 1 << (len(leaves) - 1).bit_length() - 1
    return hashlib.sha256(b"\1" + hash_tree(leaves[:half]) + hash_tree(leaves[half:])).digest()


def test_the_whole_story_is_exported_in_constant_memory(installation, tmp_path):
    """Beside the running services; then again with 512 MiB and 20,000 log entries more."""
    story, out = WholeStory(installation.players(), lambda _line: None), tmp_path / "story"
    story.play()
    place = find_operator(installation)
    small = measure_export(story, place, out)
    kit.check_manifest(out)
    assert kit.passes_own_commands(out)
    assert sorted(kit.read_files(out / "published").values()) == sorted(story.published)
    assert not list(out.rglob("*.bin"))
    for file in out.rglob("*.json"):
        json.loads(file.read_bytes())
    root = base64.b64encode(hash_tree((out / "log/entries.jsonl").read_bytes().splitlines()))
    assert (out / "log/checkpoint").read_bytes().splitlines()[2] == root

    kit.add_objects(place, story.case, [384, *[1] * 128])
    with place.vault() as vault:
        for batch in range(40):
            more = [LogEntry(f"more-{batch}-{n}", "record-added", story.case) for n in range(500)]
            vault.turns.write(lambda uow, more=more: vault.on_log.append_many(uow, more))
    key = tmp_path / "key"
    for name, recipient in {"large": "", "encrypted": kit.make_key(key)}.items():
        out = tmp_path / name
        assert measure_export(story, place, out, recipient) < small + 48
        assert kit.passes_own_commands(kit.decrypt_export(out, key) if recipient else out)
        shutil.rmtree(out)


def test_all_that_was_typed_is_exported_with_its_own_case_only(tmp_path, monkeypatch, subtests):
    """The canary's story has a marker in every field, two cases and a national review of both."""
    with open_site(tmp_path / "data") as site:
        story = Story(site)
        story.play()
    place = Installation(site.folder)
    kit.agree_export(place, story)
    assert place.run("export", "--out", tmp_path / "all").exit_code == 0
    missing = story.markers.words.keys() - kit.find_markers(story.markers, tmp_path / "all")
    with subtests.test("all that is kept, but private notes"):
        assert missing == _NOT_KEPT | _PRIVATE, " | ".join(missing)
    of_no_case = {one.stem for one in tmp_path.glob("all/installation/records/*/*.json")}
    assert of_no_case <= set(_OF_NO_CASE.split()), "say in export/tables.py whose rows these are"
    monkeypatch.setattr(command, "allows", lambda *_: True)  # the same two agree for each case
    for case in (story.first, story.second, story.national):
        (reference,) = (
            one.parents[2].name
            for one in tmp_path.glob("all/cases/*/records/intake/case.json")
            if case.id in one.read_text()
        )
        kit.agree_export(place, story, case.id)
        assert place.run("export", "--out", tmp_path / case.id, "--case", reference).exit_code == 0
        found = kit.find_markers(story.markers, tmp_path / case.id) - {"case id"}
        tags = {one: re.match("(second|national)(?= )|", one)[0] for one in found}
        with subtests.test(reference):
            assert set(tags.values()) == {case.tag}, [k for k in tags if tags[k] != case.tag]
