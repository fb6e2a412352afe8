"""An upgrade names the settings that the new release lacks, while the site still runs.

The installed release builds the new one, and then runs the new one's ``lockgate upgrade`` with the
same archive. These tests run that second command, with stand-ins for systemd and the machine.
"""

import hashlib
import os
import tarfile

import pytest
from click.testing import CliRunner

from services.cli import cli
from services.commands.setup import machine
from services.commands.upgrade import command, replacing
from services.commands.upgrade.building import check_archive
from shared.adapters.sandbox import landlock

WRITTEN_BY_SETUP = 'SITE="lockgate-of-a-test"\nLOCKGATE_PORT="8080"\n'


@pytest.fixture
def upgrade(tmp_path, monkeypatch):
    """Return a function that upgrades a site with more settings; it gives the result and steps."""
    home, archive = tmp_path / "lockgate", tmp_path / "new.tar.gz"
    (home / "shared").mkdir(parents=True)
    (home / "shared/version.py").write_text('__version__ = "0.7.0"\n')
    with tarfile.open(archive, "w:gz") as packed:
        for name in ("shared/version.py", "services/commands/upgrade/__init__.py"):
            packed.add(command.PROGRAM / name, f"lockgate/{name}")
    checksum = hashlib.sha256(archive.read_bytes()).hexdigest()
    (tmp_path / "SHA256SUMS").write_text(f"{checksum}  {archive.name}\n")
    program = check_archive(archive, home)
    program.mkdir(parents=True)
    (program / ".built").touch()

    steps = []

    def stop_site(*_):
        steps.append("stop")
        raise machine.failed("The test goes no further.")

    monkeypatch.setattr(os, "geteuid", lambda: 0)
    monkeypatch.setattr(os, "umask", lambda _: 0)
    monkeypatch.setattr(machine, "has_systemd", lambda: True)
    monkeypatch.setattr(machine, "_LOCK", tmp_path / "lock")
    monkeypatch.setattr(command, "PROGRAM", program)
    monkeypatch.setattr(command, "SETTINGS", tmp_path / "lockgate.env")
    monkeypatch.setattr(command, "find_site_home", lambda: home)
    monkeypatch.setattr(command, "outlast_terminal", lambda: None)
    monkeypatch.setattr(replacing, "_check_site", lambda *_: steps.append("check"))
    monkeypatch.setattr(replacing, "_switch_over", stop_site)

    def run(added):
        command.SETTINGS.write_text(WRITTEN_BY_SETUP + added)
        return CliRunner().invoke(cli, ["upgrade", str(archive)]), steps

    return run


@pytest.mark.parametrize(
    "line",
    [
        'LOCKGATE_LOG_ENTRIES_PUBLIC="false"',
        "LOCKGATE_LOG_ENTRIES_PUBLIC=",
        "  LOCKGATE_LOG_ENTRIES_PUBLIC = false",  # systemd reads this too
    ],
)
def test_a_setting_that_has_gone_is_named_before_the_site_stops(upgrade, line):
    """The refusal says where the setting is, and what to do."""
    result, steps = upgrade(f"{line}\n")

    assert steps == []
    assert result.exit_code == 2
    assert "LOCKGATE_LOG_ENTRIES_PUBLIC" in result.stderr
    assert f"Remove it from {command.SETTINGS}" in result.stderr
    assert "The site is as it was." in result.stderr


def test_every_unknown_setting_is_named_at_once(upgrade):
    """Their values are not shown."""
    result, steps = upgrade("LOCKGATE_FIRST=not-to-be-shown\nLOCKGATE_SECOND=2\n")

    assert steps == []
    assert "LOCKGATE_FIRST, LOCKGATE_SECOND" in result.stderr
    assert "not-to-be-shown" not in result.output


def test_a_setting_in_a_comment_does_not_hold_the_upgrade_up(upgrade):
    """Nor does a variable that is not Lockgate's."""
    _, steps = upgrade("# LOCKGATE_LOG_ENTRIES_PUBLIC=false\nNO_PROXY=localhost\n")

    assert steps == ["check", "stop"]


@pytest.mark.parametrize("is_waived", [False, True])
def test_missing_safeguards_are_named_before_a_live_site_stops(
    upgrade, tmp_path, monkeypatch, is_waived
):
    """All at once, unless the settings go without them."""
    monkeypatch.setattr(landlock, "version", lambda: 0)
    monkeypatch.setenv("PATH", str(tmp_path))
    lines = [
        'LOCKGATE_PANEL_MAILBOX="reviews@panel.example"',
        'LOCKGATE_MAIL_URL="smtp://127.0.0.1:1"',
        f'LOCKGATE_MODELS_DIR="{tmp_path}/models"',
    ]
    if is_waived:
        names = ("NER", "REQUIRE_LANDLOCK", "REQUIRE_TESSERACT")
        lines += [f'LOCKGATE_{name}="false"' for name in names]
    result, steps = upgrade("\n".join(lines) + "\n")

    assert steps == (["check", "stop"] if is_waived else [])
    for advice in ("lockgate models fetch", "without-landlock", "tesseract-ocr"):
        assert (advice in result.stderr) is not is_waived
