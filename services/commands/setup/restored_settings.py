"""``lockgate setup --restore``: the settings that the backup holds, and the files that they name.

Whoever broke into the lost site could have forged a backup, and root acts on what it says. So no
file is overwritten, and none is written outside the site's own folders in /etc.
"""

import re
import shutil
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path

import click

from services.commands.backup.saved_settings import SavedSettings, list_named_files, locate
from services.commands.setup import machine
from services.commands.setup.answers import _name, _name_all, has_settings
from services.commands.setup.configuration import SETTINGS
from services.commands.setup.restoring import Restore, read_saved_settings
from shared.files.durable import keep_first
from shared.settings import variable

_ONLY_BY_ANSWER = ("SITE", variable("keys_url"), variable("keys_secret_file"))
"""A key server's address can name a library, which root would load."""
_MADE_BY_SETUP = re.compile(r"(root|recovery|authority|server)\..*|.*\.(env|before-setup)")
_RECOVERY_KEY = "recovery.key.public"
_FOR_NGINX = ("CERTIFICATE", "CERTIFICATE_KEY")


@dataclass(slots=True)
class Answers:
    """What setup starts from: the answers that were ``given``, over the ``earlier`` variables."""

    given: dict[str, str]
    earlier: dict[str, str]
    files: dict[Path, bytes] = field(default_factory=dict, repr=False)
    """The files that come from the backup."""
    readable: list[Path] = field(default_factory=list)
    """Those of them that are given to the site's user."""

    def give_files_to_site(self) -> None:
        """Let the site's user read its files, as soon as there is such a user."""
        if machine.has_user():
            for file in self.readable:
                shutil.chown(file, machine.USER, machine.USER)


@contextmanager
def using_saved_settings(
    site: str, given: Mapping[str, str], earlier: Mapping[str, str], restore: Restore | None
) -> Iterator[Answers]:
    """Give the answers with the backup's settings beneath them, and with its files in place.

    Settings that the machine still has are newer, and are used instead. The files must be there
    for the answers to be checked, and are removed again if no settings come to be written.
    """
    answers = Answers(dict(given), dict(earlier))
    if restore is not None:
        with machine.using_variables({**earlier, **_name_all(given), "SITE": site}) as settings:
            saved = read_saved_settings(site, settings, restore)
        if saved is not None:
            _take_over(site, saved, answers)
    new_folders = {file.parent for file in answers.files if not file.parent.exists()}
    try:
        for file, content in answers.files.items():
            if not file.parent.exists():
                file.parent.mkdir()
                file.parent.chmod(0o755)
            keep_first(file, content)
            if file.name == _RECOVERY_KEY:
                file.chmod(0o644)
        answers.give_files_to_site()
        yield answers
    except BaseException:
        if not SETTINGS.exists():
            _remove(answers.files, new_folders)
        raise


def _remove(files: Mapping[Path, bytes], folders: set[Path]) -> None:
    for file in files:
        file.unlink(missing_ok=True)
    for folder in folders:
        if folder.is_dir() and not any(folder.iterdir()):
            folder.rmdir()


def _take_over(site: str, saved: SavedSettings, answers: Answers) -> None:
    if not has_settings(answers.earlier):
        click.echo("Using the settings that the backup holds.")
        for name, value in saved.variables.items():
            if name not in _ONLY_BY_ANSWER:
                answers.earlier.setdefault(name, value)  # root's proxy is this machine's
    for name, path in list_named_files(answers.earlier | _name_all(answers.given)):
        was = locate(name, path)
        if was == Path("/etc", site, "authority.pem"):
            continue  # a pilot's: its key is lost, so setup makes a new one
        if path in saved.files:
            _bring_back(site, name, path, saved.files[path], answers)
        elif not was.exists():
            click.echo(f"{name} names {was}, which the backup does not hold. Put your copy there.")


def _bring_back(site: str, name: str, path: str, content: bytes, answers: Answers) -> None:
    """Plan a file's return, unless the machine has one of its own."""
    was = locate(name, path)
    file = _choose_place(site, name, was)
    if (file != was and was.exists()) or (file.exists() and file.read_bytes() != content):
        return
    if file != was:
        click.echo(f"{name} will name {file}, in place of {was}.")
        value = (answers.earlier | _name_all(answers.given))[name]
        answers.earlier[name] = value.replace(path, str(file))
        answers.given = {key: text for key, text in answers.given.items() if _name(key) != name}
    if not file.exists():
        answers.files[file] = content
    if name not in _FOR_NGINX and file.name != _RECOVERY_KEY:
        answers.readable.append(file)


def _choose_place(site: str, name: str, was: Path) -> Path:
    """Return where the file was, if that is safe, and else a place in the site's folder."""
    folder = Path("/etc", site)
    if name == variable("backup_recovery_key_file") and was == folder / _RECOVERY_KEY:
        return was
    if was.parent in (folder, SETTINGS.parent) and not _MADE_BY_SETUP.fullmatch(was.name):
        return was
    return folder / f"restored-{name.lower()}-{re.sub(r'[^A-Za-z0-9.]', '_', was.name)}"
