"""``lockgate export`` on a small installation, and the page on which it is agreed."""

import json
from datetime import UTC, datetime, timedelta

import pytest

from services.commands.export import command
from services.hosting import composition
from services.storage.handlers import export_agreements as agreements
from tests.builders import exports as kit
from tests.builders.exports import (
    RECIPIENT,
    agree_export,
    count_entries,
    find_markers,
    interrupt_export,
    run_sql,
)
from tests.builders.intake.people import TOTP
from tests.installations import keep_password, on_servers
from tests.platform_kit import FakeClock
from tests.security.canary.site import Browser, open_site


@pytest.fixture(scope="session")
def story(tmp_path_factory):
    """Played once."""
    return kit.play_short_story(tmp_path_factory.mktemp("story"))


@pytest.fixture
def place(story, tmp_path):
    """An installation of one test's own."""
    return kit.copy_installation(story, tmp_path / "data")


def test_two_people_agree_on_the_page(place, story):
    """Not one person twice, not somebody of another case, and not to a proposal since replaced."""
    page = f"/library/cases/{story.first.id}/export"
    with open_site(place.folder) as site:
        site.clock.forward(600)
        manager, partner, other = (Browser(site, n) for n in ("manager", "partner", "manager-2"))
        for one in (manager, partner, other):
            one.sign_in()

        def send(person, step, **more):
            return person.send("POST", page, form={"step": step, **more})

        assert page in manager.get(page.replace("export", "retention")).text
        assert other.get(page).status_code == 404
        wrong = send(manager, "propose", recipient=RECIPIENT[:-1])
        assert (wrong.status_code, RECIPIENT[:-1] in wrong.text) == (422, True)
        assert "1ABC" not in send(manager, "propose", recipient="AGE-SECRET-KEY-1ABC").text
        assert send(manager, "propose").status_code == 303
        site.deliver_events()
        assert page in partner.get("/today").text
        first = partner.get(page).text.partition('name="export" value="')[2].partition('"')[0]
        assert send(partner, "propose").status_code == 409
        assert send(partner, "withdraw", export=first).status_code == 303
        assert send(manager, "propose", recipient=RECIPIENT).status_code == 303
        assert send(manager, "confirm").status_code == 403
        assert send(partner, "confirm", export=first).status_code == 409
        assert "lockgate export" not in manager.get(page).text
        assert send(partner, "confirm").status_code == 303
        site.deliver_events()
        assert page not in partner.get("/today").text
        assert f"--case {story.reference} --recipient {RECIPIENT}" in manager.get(page).text


def test_nothing_is_written_but_what_was_agreed(place, story, tmp_path, monkeypatch):
    """Scope, key, second person, their roles and the time are each checked."""
    out, second = tmp_path / "out", story.markers.words["second reference"]
    agreed = ("--case", story.reference, "--recipient", RECIPIENT)

    def refuse(code, *words, to=out):
        assert f"[{code}]" in place.run("export", "--out", to, *words).output

    agree_export(place, story, second="")
    agree_export(place, story, story.first.id, RECIPIENT)
    refuse("export-not-agreed")
    refuse("export-not-agreed", "--case", second, *agreed[2:])
    refuse("case-missing", "--case", "nothing")
    refuse("export-recipient", *agreed[:2])
    refuse("export-folder", *agreed, to=tmp_path)
    refuse("export-folder", *agreed, to=place.folder / "out")
    revoke = "UPDATE membership SET revoked_at = granted_at WHERE person = ?"
    run_sql(place, "intake", revoke, story.ids["partner"])
    refuse("export-person-left", *agreed)
    later = FakeClock(datetime.now(UTC) + timedelta(days=7))
    monkeypatch.setattr(composition, "system_clock", lambda: later)
    refuse("export-not-agreed", *agreed)
    assert not out.exists()
    assert not count_entries(place, "export.started")


def test_every_case_is_exported_once_and_without_credentials(place, story, tmp_path):
    """Typed text is opened, a withdrawn file stays sealed, and a user's file name is only text."""
    out, name = tmp_path / "out", "../../..\\<script>\n.txt"
    with place.vault() as vault:
        sealed = vault.seal_value(story.first.id, "file-name", name.encode())
    run_sql(place, "intake", "UPDATE upload SET sealed_name = ?", sealed)
    agree_export(place, story)
    done = place.run("export", "--out", out)
    assert done.exit_code == 0, done.output
    assert f"Case 1 of 2: {story.reference}" in done.output
    kit.check_manifest(out)
    assert not [one for one in (out, *out.rglob("*")) if one.stat().st_mode & 0o077]
    found, case = find_markers(story.markers, out), out / "cases" / story.reference
    assert found >= {"return", "register Child A", "threshold.reasons", "second cases.reason"}
    assert "wrong child" not in found
    uploads = json.loads((case / "records/intake/upload.json").read_text())
    assert {one["document"]: one["name"] for one in uploads} == {
        story.returns[0]: name,
        story.returns[1]: {"not_exported": "withdrawn"},
    }
    assert [one.suffix for one in (case / "originals").iterdir()] == [".txt"]
    assert "withdrawn (wrong-child)" in (case / "index.html").read_text()
    assert "<script>" not in (case / "index.html").read_text()
    hashes = "SELECT password_hash FROM person UNION SELECT digest FROM guest UNION SELECT digest FROM session"
    secrets = [TOTP, story.arguments[0]["secret"], *run_sql(place, "intake", hashes)]
    everything = b"".join(kit.read_files(out).values())
    assert not [one for one in secrets if one and one.encode() in everything]
    assert "[export-not-agreed]" in place.run("export", "--out", tmp_path / "again").output


def test_one_case_is_logged_first_and_resumed_only_in_its_folder(place, story, tmp_path):
    """Documents are not read twice, and nothing of another case or of unrelated staff is there."""
    out, words = tmp_path / "out", ("--case", story.reference)
    agree_export(place, story, story.first.id)
    interrupt_export(place, out, *words, at=(command, "ClearFolder"))
    assert (count_entries(place, "export.started"), list(out.iterdir())) == (1, [])
    interrupt_export(place, out, *words)
    assert [one.name for one in out.iterdir()] == ["unfinished"]
    inode = next(out.rglob("originals/*")).stat().st_ino
    next(out.rglob("other/*")).write_text("rotten")
    assert "[export-spent]" in place.run("export", "--out", tmp_path / "other", *words).output
    interrupt_export(place, out, *words, at=(command, "move_into_place"))
    assert place.run("export", "--out", out, *words).exit_code == 0
    kit.check_manifest(out)
    assert next(out.rglob("originals/*")).stat().st_ino == inode
    assert not [one for one in find_markers(story.markers, out) if one.startswith("second")]
    assert b"officer-2" not in b"".join(kit.read_files(out).values())


def test_what_is_destroyed_before_resuming_is_taken_out(place, story, tmp_path):
    """Although the first run wrote it."""
    out, words = tmp_path / "out", ("--case", story.reference)
    agree_export(place, story, story.first.id)
    interrupt_export(place, out, *words)
    with place.vault() as vault:
        vault.destroy_case(story.first.id, story.ids["manager"], story.ids["partner"])
    assert place.run("export", "--out", out, *words).exit_code == 0
    assert find_markers(story.markers, out) == {"case id", "case reference"}
    assert "Destroyed" in (out / "index.html").read_text()


def test_withdrawing_stops_a_running_export(place, story, tmp_path):
    """It never gets a manifest."""
    export = agree_export(place, story)

    def withdraw(line):
        if "files" in line:
            with place.vault() as vault:
                by, log = story.ids["partner"], vault.on_log
                vault.turns.write(
                    lambda uow: agreements.withdraw_export("", export, by, uow=uow, log=log)
                )

    with pytest.raises(command.Conflict, match="withdrawn"):
        command.export_cases(place.settings, tmp_path / "out", "", "", withdraw)
    assert count_entries(place, "export.case-included") == 1
    assert not (tmp_path / "out/SHA256SUMS").exists()


def test_what_is_damaged_or_quarantined_is_said(place, story, tmp_path):
    """The rest is exported, and no beginning of a damaged file."""
    out = tmp_path / "out"
    kit.add_objects(place, story.first.id, [3, 1])
    (blob,) = run_sql(place, "storage", "SELECT blob FROM object WHERE id = 'large-3-0'")
    with next(place.folder.rglob(f"{blob.rpartition('/')[2]}*")).open("r+b") as file:
        file.seek(5 << 19)
        file.write(b"rotten")
    run_sql(place, "intake", "UPDATE threshold SET sealed = x'00'")
    run_sql(place, "redaction", "UPDATE review SET state = 'quarantined', reason = 'unreadable'")
    agree_export(place, story, story.first.id)
    assert place.run("export", "--out", out, "--case", story.reference).exit_code == 3
    kit.check_manifest(out)
    assert [one.stat().st_size for one in out.rglob("originals/*")] == [1 << 20]
    assert "2 damaged" in (out / "index.html").read_text()
    assert len(list(out.rglob("quarantined/unreadable-*.txt.quarantined"))) == 1
    assert "could not be read (unreadable)" in next(out.glob("cases/*/index.html")).read_text()


@pytest.mark.outside
def test_an_encrypted_export_shows_nothing_and_opens_with_ordinary_tools(place, story, tmp_path):
    """Also while it is unfinished. The same tools notice a changed file or manifest."""
    out, recipient = tmp_path / "out", kit.make_key(tmp_path / "key")
    words = ("--case", story.reference, "--recipient", recipient)
    agree_export(place, story, story.first.id, recipient)
    interrupt_export(place, out, *words)
    assert not find_markers(story.markers, out)
    earlier = {one.name for one in out.rglob("*.age")}
    assert place.run("export", "--out", out, *words).exit_code == 0
    assert len(earlier & {one.name for one in out.rglob("*.age")}) == 1
    assert not find_markers(story.markers, out)
    kit.check_manifest(out)
    opened = kit.decrypt_export(out, tmp_path / "key")
    kit.check_manifest(opened)
    assert "return" in find_markers(story.markers, opened)
    for file in (next(opened.rglob("originals/*")), opened / "SHA256SUMS"):
        assert kit.passes_own_commands(opened)
        intact = file.read_bytes()
        file.write_bytes(intact * 2)
        assert not kit.passes_own_commands(opened)
        file.write_bytes(intact)


@pytest.mark.long
def test_postgresql_and_s3_give_the_same_export(place, story, tmp_path, postgres_url, s3_place):
    """The installation is restored onto them, and both are exported."""
    password = tmp_path / "database.password"
    servers = {k: v for k, v in on_servers(tmp_path, s3_place).items() if "BLOBS" in k} | {
        "LOCKGATE_DATABASE_URL": keep_password(postgres_url, password),
        "LOCKGATE_DATABASE_PASSWORD_FILE": str(password),
    }
    moved, exports = place.beside(tmp_path / "moved", servers), []
    assert place.run("backup", "make", tmp_path / "backup").exit_code == 0
    assert moved.run("restore", tmp_path / "backup").exit_code == 0
    moved.lift_holds()
    for one in (place, moved):
        out = one.folder.with_suffix(".export")
        agree_export(one, story)
        assert command.export_cases(one.settings, out, "", "", print) == 0
        kit.check_manifest(out)
        exports.append((kit.list_documents(out), find_markers(story.markers, out)))
    assert exports[0] == exports[1]
