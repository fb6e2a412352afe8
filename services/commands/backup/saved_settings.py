"""A site's settings as a backup holds them: its variables, and the files that they name.

Only root can read the file of settings, so the variables are those that the backup was run with.
What opens the root key or the keyring is left out, or a backup would be all that a thief needs.
"""

import base64
import json
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, fields
from pathlib import Path
from urllib.parse import unquote

from services.commands.backup.manifests import Manifest
from services.commands.backup.store import Store
from shared.domain.errors import Conflict
from shared.files.durable import keep_first
from shared.runtime import compose
from shared.settings import Settings, variable

_OF_THE_UNITS = ("data_dir", "root_passphrase_file")
_OF_SETUP = ("SITE", "CERTIFICATE", "CERTIFICATE_KEY", "ADMINISTRATOR_NAME", "ADMINISTRATOR_EMAIL")
_PROXIES = ("HTTPS_PROXY", "HTTP_PROXY", "NO_PROXY", "https_proxy", "http_proxy", "no_proxy")
_AUTHORITIES = ("SSL_CERT_FILE", "SSL_CERT_DIR", "REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE")
VARIABLES = (
    *_OF_SETUP,
    *(variable(setting.name) for setting in fields(Settings) if setting.name not in _OF_THE_UNITS),
    *_PROXIES,
    *_AUTHORITIES,
)
"""All that is saved, and all that is ever read back: root runs commands with these variables."""

_NAMES_A_FILE = re.compile(r"\w+_FILE|\w+_CA_BUNDLE|CERTIFICATE|CERTIFICATE_KEY")
_NOTICES = tuple(map(variable, ("privacy_notice", "accessibility_statement", "cookie_notice")))
_DATABASE_FILE = re.compile(r"[?&]ssl(?:rootcert|cert|key|crl)=([^&]+)")


@dataclass(frozen=True, slots=True)
class SavedSettings:
    """Variables by name, and files by their path as a variable spells it."""

    variables: Mapping[str, str] = field(repr=False)
    files: Mapping[str, bytes] = field(repr=False)

    def to_json(self) -> bytes:
        """Return the content of the backup's part."""
        files = {path: base64.b64encode(content).decode() for path, content in self.files.items()}
        return json.dumps({"variables": dict(self.variables), "files": files}).encode()

    def list_left_out(self) -> list[str]:
        """Return the paths that the variables name, and that the backup does not hold."""
        return [path for _, path in list_named_files(self.variables) if path not in self.files]


def list_named_files(variables: Mapping[str, str]) -> Iterator[tuple[str, str]]:
    """Yield each variable that names a file, with the path as it stands in the value."""
    for name, value in variables.items():
        if value and _NAMES_A_FILE.fullmatch(name):
            yield name, value
        elif name in _NOTICES and value.startswith("file:///"):
            yield name, value.removeprefix("file://")
        elif name in (variable("database_url"), variable("bus_url")):
            yield from ((name, path) for path in _DATABASE_FILE.findall(value))


def locate(name: str, path: str) -> Path:
    """Return the file that a variable means by a path, which is quoted if it is part of a URL."""
    return Path(path if _NAMES_A_FILE.fullmatch(name) else unquote(path))


def gather_settings(settings: Settings, variables: Mapping[str, str]) -> SavedSettings:
    """Return the variables, and each file that they name which can be read and may be kept."""
    # Compared by content, because another setting may name the same file, or a copy of it.
    secrets = {content.strip() for file in _list_withheld(settings) if (content := _read(file))}
    files = {}
    for name, path in list_named_files(variables):
        content = _read(locate(name, path))
        if content is not None and content.strip() not in secrets:
            files[path] = content
    return SavedSettings(variables, files)


def _list_withheld(settings: Settings) -> list[Path]:
    keyring_secret = settings.keyring_secret_key_file
    if any(url.startswith("s3") for url in (settings.keyring_url, *settings.keyring_mirrors)):
        keyring_secret = keyring_secret or settings.blobs_secret_key_file
    root = (compose.root_file(settings), settings.root_passphrase_file, settings.keys_secret_file)
    return [file for file in (*root, keyring_secret) if file]


def _read(file: Path) -> bytes | None:
    """A file that is root's alone, such as nginx's key, must not cost the night's backup."""
    try:
        return file.read_bytes() if file.is_file() else None
    except PermissionError:
        return None


def read_settings(store: Store, manifest: Manifest) -> SavedSettings | None:
    """Return a backup's settings, if its release saved any. Raises Corrupt ``backup-damaged``."""
    if manifest.settings is None:
        return None
    saved = json.loads(b"".join(store.read(manifest.settings)))
    return SavedSettings(
        {name: value for name, value in saved["variables"].items() if name in VARIABLES},
        {path: base64.b64decode(content) for path, content in saved["files"].items()},
    )


def write_out(saved: SavedSettings, folder: Path) -> Iterator[str]:
    """Write the settings to a new folder, and yield a line on each file, for a person to read.

    Raises Conflict ``file-exists``.
    """
    if folder.exists():
        raise Conflict("file-exists", "There is a folder of that name already.")
    folder.mkdir(mode=0o700, parents=True)
    lines = "".join(f'{name}="{value}"\n' for name, value in saved.variables.items())
    keep_first(folder / "lockgate.env", lines.encode())
    yield "lockgate.env holds the variables"
    for number, (path, content) in enumerate(saved.files.items(), start=1):
        copy = folder / f"{number}-{Path(path).name}"
        keep_first(copy, content)
        yield f"{copy.name} was {path}"
    yield from (f"not in the backup: {path}" for path in saved.list_left_out())
