"""Landlock leaves programs readable, so no data and no secret may lie among them."""

import sys
from dataclasses import replace
from pathlib import Path

import pytest

from services.commands.doctor import machine
from services.commands.doctor.check import BROKEN
from tests.installations import fresh_settings


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("data_dir", Path("/opt/lockgate/lockgate-data")),
        ("data_dir", Path(sys.prefix) / "lockgate-data"),
        ("root_passphrase_file", Path("/usr/local/etc/lockgate/root.passphrase")),
        ("keys_url", "file:///opt/keys/root.key"),
    ],
)
def test_what_lies_among_programs_is_named(tmp_path, name, value):
    """By its variable; elsewhere there is nothing to say."""
    settings = fresh_settings(tmp_path)
    assert list(machine.sandbox_reach(settings)) == []
    found = next(machine.sandbox_reach(replace(settings, **{name: value})))
    assert found.verdict == BROKEN
    assert found.finding.startswith(f"LOCKGATE_{name.upper()} ")
