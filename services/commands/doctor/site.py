"""What a site's machine must have besides Lockgate: units, signatures, and no forgotten pilot."""

import subprocess
from collections.abc import Iterator, Sequence
from datetime import UTC, datetime
from pathlib import Path

from services.commands.doctor.check import ATTENTION, BROKEN, OK, Check
from services.commands.setup import machine
from services.commands.setup.answers import LIVE, PILOT
from services.commands.setup.checks import count_pilot_cases
from services.commands.setup.configuration import _SIGNATURE_WATCH, _UNIT_FOLDER, UNITS
from shared.adapters.scanner_clamd import ClamdScanner, clamd_address
from shared.settings import Settings

_OLDEST_SIGNATURES = 2
"""Days. ClamAV publishes them daily."""


def check_signatures(settings: Settings) -> Check:
    """Return how old clamd's signatures are. It finds the test file with any of them."""
    name, do = "antivirus signatures", "docs/runbooks/alerts.md#old-signatures"
    built = ClamdScanner(clamd_address(settings.clamd_url)).read_signature_date()
    if built is None:
        return Check(name, ATTENTION, "clamd names no daily signatures", do)
    days = max((datetime.now(UTC) - built).days, 0)
    found = f"of {built:%Y-%m-%d}, {days} days old"
    if days > _OLDEST_SIGNATURES:
        return Check(name, ATTENTION, f"{found}; newer malware is not found", do)
    return Check(name, OK, found)


def check_site(settings: Settings, service: str) -> Iterator[Check]:
    """Yield the checks of a site that systemd runs. A trial on the same machine has none."""
    if machine.has_systemd() and (units := _list_units(settings, service)):
        yield _check_enabled(units, ("systemctl",))
        yield _check_running(units, ("systemctl",))
    if settings.data_dir == Path("/var/lib", LIVE) and (count := count_pilot_cases()):
        yield Check(
            "pilot",
            ATTENTION,
            f"its folders can still open cases ({count}), which no page can destroy",
            f"remove the folders called {PILOT}* from /etc, /var/lib and /srv",
        )


def _list_units(settings: Settings, service: str) -> list[str]:
    """Return the units that this installation needs after a reboot."""
    if service and settings.data_dir == Path("/var/lib", LIVE, service):
        units = ["lockgate.target", f"lockgate-api@{service}", f"lockgate-worker@{service}"]
    elif settings.data_dir in {Path("/var/lib", LIVE), Path("/var/lib", PILOT)}:
        units = list(UNITS)
    else:
        return []
    if settings.proxies and Path("/etc/nginx").is_dir():
        units.append("nginx")
    if service in ("", "intake") and settings.clamd_url.startswith("unix:"):
        units += ["clamav-daemon", machine.SIGNATURE_UPDATER]
    if (_UNIT_FOLDER / _SIGNATURE_WATCH).exists():
        units.append(_SIGNATURE_WATCH)
    return units


def _check_enabled(units: Sequence[str], systemctl: Sequence[str]) -> Check:
    name = "units"
    disabled = [unit for unit in units if _ask_state(systemctl, "is-enabled", unit) != "enabled"]
    if not disabled:
        return Check(name, OK, f"all {len(units)} are enabled to start after a reboot")
    found = f"not enabled, so a reboot does not start them: {', '.join(disabled)}"
    return Check(name, BROKEN, found, f"as root: systemctl enable --now {' '.join(disabled)}")


def _check_running(units: Sequence[str], systemctl: Sequence[str]) -> Check:
    """A stopped unit is not called broken: runbooks also ask `doctor` about a stopped site."""
    name = "running units"
    states = {unit: _ask_state(systemctl, "is-active", unit) for unit in units}
    if not any(states.values()):  # on a machine without D-Bus, systemd answers only root
        advice = f"as root: systemctl is-active {' '.join(units)}"
        return Check(name, ATTENTION, "systemd does not tell this user which units run", advice)
    stopped = [unit for unit, state in states.items() if state not in {"active", "reloading"}]
    if not stopped:
        return Check(name, OK, f"all {len(units)} are running")
    found = ", ".join(f"{unit} ({states[unit]})" for unit in stopped)
    advice = f"as root, see why: systemctl status {' '.join(stopped)}"
    if machine.SIGNATURE_UPDATER in stopped:
        advice += "; then docs/runbooks/alerts.md#old-signatures"
    return Check(name, ATTENTION, f"not running: {found}", advice)


def _ask_state(systemctl: Sequence[str], question: str, unit: str) -> str:
    asked = [*systemctl, question, unit]
    return subprocess.run(asked, capture_output=True, text=True, check=False).stdout.strip()  # noqa: S603 - fixed commands
