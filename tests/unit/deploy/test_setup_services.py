"""What `lockgate setup` starts comes back after a reboot. Its commands are recorded, not run."""

import re
from pathlib import Path

import pytest

from services.commands.setup import configuration, machine
from services.commands.setup.configuration import UNITS
from shared.settings import load_settings


def record_start(monkeypatch: pytest.MonkeyPatch, systemd: Path) -> list[tuple[str, ...]]:
    """Return the commands with which the services are started."""
    commands: list[tuple[str, ...]] = []
    monkeypatch.setattr(machine, "_SYSTEMD", systemd)
    monkeypatch.setattr(machine, "run", lambda *words: commands.append(tuple(map(str, words))))
    machine.start_servers()
    return commands


def test_every_service_that_a_site_needs_is_enabled(monkeypatch, tmp_path):
    """Debian 13 leaves clamd disabled, and without it no upload is accepted."""
    commands = record_start(monkeypatch, systemd=tmp_path)
    monkeypatch.setattr(machine, "_is_answering", lambda _settings: True)
    machine.start_site(load_settings())
    restarted = {word for words in commands if words[1] == "restart" for word in words}
    enabled = {word for words in commands if words[:2] == ("systemctl", "enable") for word in words}
    assert restarted >= {"clamav-daemon", "nginx"}
    assert enabled >= {"clamav-daemon", "nginx", "clamav-freshclam", *UNITS}


def test_a_machine_without_systemd_is_not_asked_to_enable_anything(monkeypatch, tmp_path):
    """The proxy and clamd are still started."""
    commands = record_start(monkeypatch, systemd=tmp_path / "absent")
    assert ("service", "clamav-daemon", "restart") in commands
    assert not [words for words in commands if words[0] == "systemctl"]


@pytest.mark.parametrize(
    "packaged", [(), ("clamav-freshclam-once.timer", "clamav-freshclam-once.service")]
)
def test_the_updater_without_the_proxy_is_turned_off_first(packaged, monkeypatch, tmp_path):
    """A unit that the package lacks is not named, because systemctl would fail."""
    for unit in packaged:
        (tmp_path / unit).touch()
    monkeypatch.setattr(machine, "_PACKAGED_UNITS", tmp_path)
    commands = record_start(monkeypatch, systemd=tmp_path)
    disabling = [words for words in commands[:-1] if words[1] == "disable"]
    assert disabling == ([("systemctl", "disable", "--now", *packaged)] if packaged else [])
    assert commands[-1][1] == "restart"


@pytest.mark.parametrize("has_ipv6", [True, False])
def test_both_ports_listen_on_ipv6_only_where_there_is_ipv6(has_ipv6, monkeypatch, tmp_path):
    """The redirect must not lead to a closed port, and nginx must start without IPv6."""
    addresses = tmp_path / "if_inet6"
    if has_ipv6:
        addresses.touch()
    monkeypatch.setattr(configuration, "_IPV6_ADDRESSES", addresses)
    variables = {
        "SITE": "lockgate",
        "LOCKGATE_BASE_URL": "https://reviews.example",
        "LOCKGATE_PORT": "8080",
        "CERTIFICATE": "",
    }
    listening = set(re.findall(r"listen ([^;]+);", configuration._render_proxy(variables)))
    assert listening == {"443 ssl", "80"} | ({"[::]:443 ssl", "[::]:80"} if has_ipv6 else set())
