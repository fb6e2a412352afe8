"""`doctor` sees old signatures, units that a reboot would not start, and a pilot's records."""

import subprocess
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from services.commands.doctor.examination import examine
from tests.installations import fresh_settings
from tests.servers import program
from tests.simulators.clamd import FakeClamd


@pytest.mark.parametrize(
    ("days", "verdict", "words"),
    [(0, "ok", "0 days old"), (9, "attention", "9 days old"), (None, "attention", "no daily")],
)
def test_the_age_of_the_signatures_is_checked(days, verdict, words, tmp_path):
    """An engine with only a test signature finds the test file too."""
    built = None if days is None else datetime.now(UTC) - timedelta(days=days, hours=1)
    with FakeClamd() as clamd:
        clamd.signatures_built = built
        url = "tcp://{}:{}".format(*clamd.address)
        checks = examine(replace(fresh_settings(tmp_path), clamd_url=url), "intake")
    [check] = [check for check in checks if check.name == "antivirus signatures"]
    assert (check.verdict, words in check.finding) == (verdict, True)


def test_a_unit_that_is_not_enabled_is_named(made_units, tmp_path):
    """The answer is systemctl's own, about a tree of units that was made here."""
    from services.commands.doctor.site import _check_enabled

    systemctl = (program("systemctl"), f"--root={tmp_path}")
    subprocess.run([*systemctl, "enable", made_units[0]], check=True, capture_output=True)
    assert _check_enabled(made_units[:1], systemctl).verdict == "ok"
    check = _check_enabled([*made_units, "absent.service"], systemctl)
    assert check.verdict == "broken"
    assert check.do == "as root: systemctl enable --now second.service absent.service"


@pytest.fixture
def made_units(tmp_path):
    """The names of two units that can be enabled."""
    names, folder = ["first.service", "second.service"], tmp_path / "etc/systemd/system"
    folder.mkdir(parents=True)
    for name in names:
        (folder / name).write_text("[Service]\nExecStart=true\n[Install]\nWantedBy=a.target\n")
    return names


@pytest.mark.parametrize(
    ("nginx", "updater", "verdict", "finding"),
    [
        ("active", "active", "ok", "all 2 are running"),
        ("reloading", "failed", "attention", "not running: clamav-freshclam (failed)"),
        ("activating", "active", "attention", "not running: nginx (activating)"),
        ("", "", "attention", "systemd does not tell this user which units run"),
    ],
)
def test_a_unit_that_does_not_run_is_named(nginx, updater, verdict, finding):
    """A script gives systemctl's answers, because only a booted systemd has any."""
    from services.commands.doctor.site import _check_running

    script = f'case "$1 $2" in "is-active nginx") echo {nginx};; is-active*) echo {updater};; esac'
    check = _check_running(["nginx", "clamav-freshclam"], ("sh", "-c", script, "systemctl"))
    assert (check.verdict, check.finding) == (verdict, finding)
    assert ("alerts.md#old-signatures" in check.do) == (updater == "failed")
