"""The group "ready for real records" finds what a partnership lacks, and lets a trial be."""

import socket
import tempfile
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from services.commands.backup import command as backup
from services.commands.doctor import examination, machine, recovery
from services.commands.doctor.check import ATTENTION, BROKEN, OK
from services.commands.doctor.readiness import check_readiness
from services.commands.packages import keeping
from services.hosting.identity import on_one_machine
from shared.adapters.clock_system import SystemClock
from shared.adapters.migrate import migrate
from shared.contracts.events import SERVICES
from shared.crypto.recipients import Suite
from shared.runtime import compose
from shared.settings import load_settings
from tests.builders.deploy.shares import MountTables

# The group only reads these addresses; it connects to none.
MAILBOX = {"panel_mailbox": "reviews@panel.internal", "mail_url": "smtp://relay.example"}
GATEWAY = {"panel_key_file": Path("panel.json")}
SITE = {"base_url": "https://lockgate.example"}


@pytest.fixture
def settings(tmp_path):
    """One machine with no setting given."""
    return replace(load_settings(), data_dir=tmp_path / "data")


def list_verdicts(settings, service="", **given):
    """The group's verdicts by name; each that is not ok says what to do."""
    found = check_readiness(replace(settings, **given), service, None)
    assert all(bool(one.do) == (one.verdict != OK) for one in found)
    return {one.name: one.verdict for one in found}


@pytest.mark.parametrize(
    ("service", "given", "broken"),
    [
        ("", {}, set()),
        ("", {"panel_mailbox": "reviews@panel.example"}, set()),
        ("", MAILBOX, {"partnership name", "sender"}),
        ("", {**GATEWAY, "partnership_name": "Wharfe"}, {"sender"}),
        ("intake", {**SITE, "partnership_name": " "}, {"partnership name"}),
        ("intake", {**SITE, "rehearsal": True}, set()),
        ("notification", {**GATEWAY, "base_url": "https://localhost:8443"}, set()),
        ("notification", {**MAILBOX, "mail_from": "lockgate@lockgate.example"}, {"sender"}),
        ("notification", {**MAILBOX, "mail_from": "a@Example.org"}, {"sender"}),
        ("notification", {**MAILBOX, "mail_from": "a@wharfe.internal"}, set()),
        (
            "notification",
            {**MAILBOX, "panel_mailbox": "reviews@panel.example"},
            {"sender", "mailbox of the Panel"},
        ),
    ],
)
def test_only_a_real_installation_is_broken(settings, service, given, broken):
    """Without a name or with an example's address, where packs would reach the Panel."""
    found = list_verdicts(settings, service, **given)
    assert {name for name in found if found[name] == BROKEN} == broken


@pytest.mark.parametrize(
    ("service", "setting", "name"),
    [
        ("storage", "contact", "contact"),
        ("intake", "partnership_area", "partnership area"),
        ("intake", "partnership_contact", "partnership contact"),
        ("intake", "privacy_notice", "privacy notice"),
        ("intake", "accessibility_statement", "accessibility statement"),
        ("intake", "cookie_notice", "cookie notice"),
        ("notification", "dfe_mailbox", "mailbox of the Department for Education"),
        ("notification", "ofsted_mailbox", "mailbox of Ofsted"),
        ("notification", "nspcc_mailbox", "mailbox of the NSPCC"),
    ],
)
def test_a_missing_setting_needs_attention(settings, service, setting, name):
    """Until it is set."""
    value = "a@wharfe.internal" if "mailbox" in setting else "Some words"
    assert list_verdicts(settings, service, **SITE)[name] == ATTENTION
    assert list_verdicts(settings, service, **{setting: value})[name] == OK


def test_a_notice_that_would_stop_the_start_is_broken(settings, tmp_path):
    """Such as a file that is not there."""
    found = list_verdicts(settings, "intake", privacy_notice=f"file://{tmp_path}/none")
    assert found["notices"] == BROKEN


def test_each_service_checks_its_own_settings(settings):
    """Together they check each thing once, besides the contact; the operator checks storage's."""
    apart = replace(settings, vault_url="https://storage.example", **SITE)
    names = [name for one in SERVICES for name in list_verdicts(apart, one)]
    assert sorted(names) == sorted([*list_verdicts(settings, **GATEWAY), *["contact"] * 3])
    assert list_verdicts(apart) == list_verdicts(apart, "storage")


def test_a_model_given_by_name_alone_is_not_pinned(settings, tmp_path):
    """A folder or a commit is; a branch is not."""
    for model, verdict in (
        ("somebody/model", ATTENTION),
        ("somebody/model@main", ATTENTION),
        (f"somebody/model@{'a1' * 20}", OK),
        (str(tmp_path), OK),
    ):
        found = list_verdicts(settings, "redaction", ner_model=model)
        assert found["NER model's revision"] == verdict


def test_storage_tries_its_sandbox(settings):
    """And what lies within its reach, since storage holds the root key."""
    exposed = replace(settings, keys_url="file:///opt/keys/root.key")
    found = [one.name for one in examination._reading(exposed, "storage")]
    assert found == ["sandbox", "sandbox's reach"]


@pytest.mark.parametrize("setting", ["oidc_client_secret_file", "notify_key_file"])
def test_the_secrets_of_outside_services_are_kept_from_the_sandbox(settings, setting):
    """Like every other secret."""
    [found] = machine.sandbox_reach(replace(settings, **{setting: Path("/opt/secret")}))
    assert found.verdict == BROKEN


def test_a_mirror_must_be_on_another_machine(settings, tmp_path):
    """A second disk is none, and neither is a second bucket in one store or on this machine."""
    with tempfile.TemporaryDirectory(dir="/dev/shm") as other:
        for primary, mirrors, verdict in (
            ("", (), ATTENTION),
            ("", (f"file://{tmp_path}/mirror",), ATTENTION),
            ("", (f"file://{tmp_path}/mirror", f"file://{other}"), ATTENTION),
            ("", ("s3+http://127.0.0.1:9000/a",), ATTENTION),
            ("", (f"s3+https://{socket.gethostname()}/a",), ATTENTION),
            ("", (f"file://{other}", "s3+https://two.example/a"), OK),
            ("s3+http://object-store:9000/a", (f"file://{other}",), ATTENTION),
            ("s3+https://one.example/a", ("s3+https://one.example/b",), ATTENTION),
            ("s3+https://one.example/a", ("s3+https://two.example/a",), OK),
        ):
            given = replace(settings, keyring_url=primary, keyring_mirrors=mirrors)
            assert recovery.check_mirrors(given).verdict == verdict, mirrors


@pytest.mark.parametrize(
    ("kind", "source", "verdict"),
    [
        ("nfs4", "files.wharfe.internal:/keys", OK),
        ("nfs", "[2001:db8::7]:/keys", OK),
        ("cifs", "//files.wharfe.internal/keys", OK),
        ("fuse.sshfs", "keys@files.wharfe.internal:", OK),
        ("nfs4", "localhost:/keys", ATTENTION),
        ("nfs4", "[::1]:/keys", ATTENTION),
        ("cifs", "//127.0.0.1/keys", ATTENTION),
        ("nfs4", "", ATTENTION),
        ("ext4", "/dev/sdb1", ATTENTION),
        ("autofs", "systemd-1", ATTENTION),
        ("virtiofs", "keys", ATTENTION),
        ("fuse.unheard-of", "files.wharfe.internal:/keys", ATTENTION),
    ],
)
def test_a_folder_is_judged_by_what_is_mounted_now(
    settings, tmp_path, monkeypatch, kind, source, verdict
):
    """What fstab expects counts for nothing, and whatever is not known needs attention."""
    tables = MountTables(tmp_path, monkeypatch)
    with tempfile.TemporaryDirectory(dir="/dev/shm") as share:
        tables.expect(Path(share))
        tables.mount(Path(share), kind, source)
        given = replace(settings, keyring_mirrors=(f"file://{share}/mirror",))
        assert recovery.check_mirrors(given).verdict == verdict


def test_the_recovery_key_is_read(settings, tmp_path):
    """None needs attention; one that would stop every backup is broken."""
    assert recovery.check_recovery_key(settings).verdict == ATTENTION
    given = replace(settings, backup_recovery_key_file=tmp_path / "recovery.key.public")
    assert recovery.check_recovery_key(given).verdict == BROKEN
    keeping.make_in_shares(tmp_path / "recovery.key", Suite("x25519"), 2, 2)
    assert recovery.check_recovery_key(given).verdict == OK


@pytest.mark.slow
def test_a_backup_that_missed_a_night_needs_attention(settings, tmp_path, monkeypatch):
    """So does a folder without one; the newest counts."""
    folder = tmp_path / "backups"
    assert recovery.check_newest_backup(settings, folder).verdict == ATTENTION
    for service in SERVICES:
        engine = compose.open_database(settings, service)
        migrate(service, engine)
        engine.dispose()
    on_one_machine(settings.under_data("keys"), compose.open_keys(settings))
    made = backup.make(settings, folder)[0].made_at
    for hours, verdict in ((25, OK), (37, ATTENTION)):
        at = made + timedelta(hours=hours)
        monkeypatch.setattr(SystemClock, "now", lambda _self, at=at: at)
        found = recovery.check_newest_backup(settings, folder)
        assert (found.verdict, found.finding.endswith(f" {hours} h ago")) == (verdict, True)
    backup.make(settings, folder)
    assert recovery.check_newest_backup(settings, folder).verdict == OK
