"""The files that a site's variables make, from the release's templates."""

import re
from collections.abc import Mapping, Sequence
from pathlib import Path
from string import Template
from urllib.parse import urlsplit

from shared.contracts.queues import SERVICES

PROGRAM = Path(__file__).resolve().parents[3]
SETTINGS = Path("/etc/lockgate/lockgate.env")
CLAMD = Path("/etc/clamav/clamd.conf")
CLAMD_PROFILE = Path("/etc/apparmor.d/usr.sbin.clamd")
UNITS = ("lockgate.service", "lockgate-backup.timer", "lockgate-fsck.timer")
_UNIT_FOLDER = Path("/etc/systemd/system")
_SIGNATURE_WATCH = "lockgate-antivirus.path"
_RELEASES = "-releases"
_HTTP_PORT = 80
_IPV6_ADDRESSES = Path("/proc/net/if_inet6")
_FOR_FRESHCLAM = {
    "HTTPS_PROXY": "https_proxy",
    "NO_PROXY": "no_proxy",
    "SSL_CERT_FILE": "CURL_CA_BUNDLE",
}
"""The site's variables for the network, and freshclam's names for them."""
_DEPLOY = PROGRAM / "deploy"
_MEMORY = "/dev/shm"  # noqa: S108 - clamd makes private files there
_HEADING = "# Explained in docs/settings.md. `lockgate setup` keeps the variables that you add.\n"


def render_files(variables: Mapping[str, str]) -> dict[Path, str]:
    """The text of each file, by its place. None of them holds a key."""
    own = "".join(f'{name}="{value}"\n' for name, value in variables.items())
    files = {SETTINGS: _HEADING + own}
    jobs = [unit.replace(".timer", ".service") for unit in UNITS]
    for name in sorted({*UNITS, *jobs, _SIGNATURE_WATCH}):
        files[_UNIT_FOLDER / name] = _place(f"units/{name}", variables["SITE"])
    files |= _render_freshclam(variables)
    files[Path("/etc/logrotate.d/lockgate")] = _place("logrotate", variables["SITE"])
    files[Path("/etc/nginx/conf.d/lockgate.conf")] = _render_proxy(variables)
    limits = re.findall(r"(?m)^\w*Max.*", (_DEPLOY / "compose/antivirus/clamd.conf").read_text())
    files[CLAMD] = _set_lines(
        CLAMD,
        [
            *limits,
            f"TemporaryDirectory {_MEMORY}",
            "LeaveTemporaryFiles no",
            "ConcurrentDatabaseReload no",
        ],
    )
    if CLAMD_PROFILE.exists():
        local = CLAMD_PROFILE.parent / "local" / CLAMD_PROFILE.name
        files[local] = _set_lines(local, [f"{_MEMORY}/ rw,", f"{_MEMORY}/** krw,"])
    return files


def read_file(path: Path) -> str:
    """Its text, or nothing if it is not there."""
    return path.read_text(encoding="utf-8") if path.exists() else ""


def _place(template: str, site: str) -> str:
    text = (_DEPLOY / "systemd" / template).read_text()
    folders = r"(?:(?<=/var/lib/)|(?<=/srv/)|(?<=StateDirectory=))lockgate|lockgate(?=/root\.pass)"
    return re.sub(folders, site, text).replace("/opt/lockgate", str(_find_home()))


def _find_home(program: Path = PROGRAM) -> Path:
    """Return where units start a program: its folder, or the link that an upgrade switches."""
    if program.parent.name.endswith(_RELEASES):
        return Path(str(program.parent).removesuffix(_RELEASES))
    return program


def _render_freshclam(variables: Mapping[str, str]) -> dict[Path, str]:
    """Its own settings are left alone: Debian rewrites them, and any user can read them."""
    lines = ["# Written by `lockgate setup`, from lockgate.env.\n"]
    for ours, theirs in _FOR_FRESHCLAM.items():
        if variables.get(ours):
            lines.append(f'{theirs}="{variables[ours]}"\n')
    drop_in = _UNIT_FOLDER / "clamav-freshclam.service.d/lockgate.conf"
    return {
        SETTINGS.with_name("freshclam.env"): "".join(lines),
        drop_in: _place("freshclam.conf", variables["SITE"]),
    }


def _render_proxy(variables: Mapping[str, str]) -> str:
    address, own = urlsplit(variables["LOCKGATE_BASE_URL"]), f"/etc/{variables['SITE']}/server"
    lines = (
        f"server_name {address.hostname};",
        f"ssl_certificate {variables['CERTIFICATE'] or f'{own}.pem'};",
        f"ssl_certificate_key {variables.get('CERTIFICATE_KEY') or f'{own}.key'};",
        "client_body_temp_path /run/lockgate-body;",
        "proxy_temp_path /run/lockgate-proxy;",
    )
    services = {one.upper(): f"127.0.0.1:{variables['LOCKGATE_PORT']}" for one in SERVICES}
    site = Template((_DEPLOY / "proxy/site.conf.template").read_text()).safe_substitute(
        services, LISTEN=_listen_on(f"{address.port or 443} ssl"), TLS="\n    ".join(lines)
    )
    if address.port == _HTTP_PORT:
        return site
    redirect = Template((_DEPLOY / "systemd/nginx/redirect.conf").read_text())
    return site + redirect.safe_substitute(
        LISTEN=_listen_on(str(_HTTP_PORT)),
        HOST=address.hostname,
        ORIGIN=f"https://{address.netloc}",
    )


def _listen_on(port: str) -> str:
    """Return what follows nginx's ``listen``, for a port and its options.

    A browser tries IPv6 first. But nginx does not start if it is told to listen there on a kernel
    without IPv6, and only such a kernel lacks the file of addresses.
    """
    return f"{port}; listen [::]:{port}" if _IPV6_ADDRESSES.exists() else port


def _set_lines(file: Path, lines: Sequence[str]) -> str:
    """The file's text, with these lines in place of those that begin with the same word."""
    first = {one.split()[0] for one in lines}
    kept = [one for one in read_file(file).splitlines() if first.isdisjoint(one.split()[:1])]
    return "\n".join([*kept, *lines, ""])
