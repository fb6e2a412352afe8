"""``lockgate bring-in``: an existing case and its folder, through the API and as its manager."""

from __future__ import annotations

import hashlib
import io
import json
import os
import time
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path, PurePosixPath
from typing import Any
from urllib.parse import urlsplit

import click
import requests

from services.commands.demo.client import NotNow, Player, StoryError
from services.commands.demo.sending import send_to_folder
from services.intake.domain.documents import OWN_RECORDS, OWN_RECORDS_NAME
from services.intake.handlers.folders import FileState
from services.intake.people.records import AgencyKind
from shared.domain.loopback import is_loopback
from shared.web.paths import REFRESH


class _Manager(Player):
    """Signs in once with the code that she typed, and then renews that session."""

    def code(self) -> str:
        return self.totp

    def look_up_case(self, reference: str) -> requests.Response:
        """Ask the pages for a case; they redirect to it if there is one."""
        query = {"reference": reference}
        return self._send(self.browser(), "GET", "/cases/find", params=query, allow_redirects=False)

    def _sign_in(self) -> None:
        if self._cookie in self._web.cookies:
            self._page("GET", REFRESH)
            return
        try:
            super()._sign_in()
        except NotNow as error:
            # Her code would not outlast a wait. The error has words if the site was not reached,
            # and none if it answered every step and gave no session.
            refused = "Not signed in. Check the address, the password and the code."
            raise StoryError(str(error) or refused) from error


def bring_in(
    url: str,
    email: str,
    folder: Path,
    case: str,
    values: Mapping[str, str],
    chosen: Mapping[str, str],
) -> bool:
    """Send the folder to a new case with these ``values``, or to the ``case`` of that reference.

    ``chosen`` has, by subfolder, the agency of everything under it, or ``OWN_RECORDS``.
    Prints the account, and answers whether all was taken.
    """
    site = urlsplit(url)
    if site.scheme != "https" and not is_loopback(site.hostname or ""):
        raise click.UsageError("The address must begin with https://.")
    entries = list(_list_entries(folder))
    if all(one.endswith("/") for one in entries):
        raise click.UsageError("That folder holds no files.")
    password = click.prompt("Password", hide_input=True)
    manager = _Manager(url.rstrip("/"), email, password, click.prompt("Six-digit code"))
    try:
        agencies = _choose_agencies(manager, entries, chosen)
        found = _find_case(manager, case, values, folder)
        click.echo(
            f"Case {found['reference']}. If this is interrupted, run the same command again."
        )
        place, unread = f"/api/v1/cases/{found['id']}/folder", []
        with click.progressbar(entries, label="Sending", show_pos=True) as bar:
            for path in bar:
                try:
                    with io.BytesIO() if path.endswith("/") else (folder / path).open("rb") as file:
                        send_to_folder(
                            manager, place, path, agencies.get(_find_folder(path), ""), file
                        )
                except OSError as error:
                    unread.append(f"Not read: {path}: {error.strerror}")
        return _print_account(manager, place, unread)
    except (StoryError, NotNow) as error:
        raise click.ClickException(str(error) or "Lockgate does not answer.") from error


def _list_entries(folder: Path, inside: str = "") -> Iterator[str]:
    """Files and empty folders. A folder that is a link, or is barred, stands as an unread file."""
    for one in sorted(folder.iterdir()):
        path = inside + one.name
        if one.is_dir() and not one.is_symlink() and os.access(one, os.R_OK | os.X_OK):
            yield from list(_list_entries(one, f"{path}/")) or [f"{path}/"]
        else:
            yield path


def _find_folder(path: str) -> str:
    """Return the folder that a file is directly in; a full stop for the case's own folder."""
    return path.rpartition("/")[0] or "."


def _find_choice(folder: str, chosen: Mapping[str, str]) -> str:
    """Return what was chosen for a folder or the nearest one above it, or else its own name.

    The name of a folder above says nothing: ``Health`` may hold several agencies' folders.
    A choice for ``.`` is only for the files that are in no subfolder.
    """
    if folder == ".":
        return chosen.get(".", "")
    path = PurePosixPath(folder)
    for candidate in map(str, (path, *path.parents)):
        if candidate != "." and candidate in chosen:
            return chosen[candidate]
    return path.name


def _choose_agencies(
    manager: Player, entries: Sequence[str], chosen: Mapping[str, str]
) -> dict[str, str]:
    """Return, by folder, the id of its agency. New agencies are added once she has confirmed."""
    agencies = manager.api("GET", "/api/v1/agencies")
    ids = {agency["name"].casefold(): agency["id"] for agency in agencies}
    ids |= {OWN_RECORDS: OWN_RECORDS, "": ""}
    chosen = {str(PurePosixPath(folder)): choice for folder, choice in chosen.items()}
    file_counts = Counter(_find_folder(path) for path in entries if not path.endswith("/"))

    names, new_kinds = {}, {}
    for folder in file_counts:
        name, _, kind = _find_choice(folder, chosen).partition(":")
        names[folder] = name
        if name.casefold() not in ids and kind in set(AgencyKind):
            new_kinds[name] = kind
    available = ids.keys() | {name.casefold() for name in new_kinds}
    unassigned = {
        folder: name for folder, name in names.items() if name.casefold() not in available
    }
    if unassigned:
        raise click.UsageError(_explain_unassigned(unassigned))

    for folder, name in names.items():
        whose = OWN_RECORDS_NAME if name == OWN_RECORDS else name or "left out"
        click.echo(f"{folder} ({file_counts[folder]}): {whose}")
    click.echo("A file that the case has under another agency will be moved, and approved again.")
    click.confirm("Is that whose records they are?", abort=True)
    for name, kind in new_kinds.items():
        if name.casefold() not in ids:
            added = manager.api("POST", "/api/v1/agencies", json={"name": name, "kind": kind})
            ids[name.casefold()] = added["id"]
    return {folder: ids[name.casefold()] for folder, name in names.items()}


def _explain_unassigned(names: Mapping[str, str]) -> str:
    lines = [f'{folder}: no agency is called "{name}".' for folder, name in names.items()]
    lines.append(
        'For each, or for a folder above it, give --agency "SUBFOLDER=NAME", "SUBFOLDER=" to leave '
        'it out, "SUBFOLDER=NAME:KIND" to add an agency, or --own-records "SUBFOLDER". '
        f"The kinds: {', '.join(AgencyKind)}."
    )
    return "\n".join(lines)


def _find_case(manager: _Manager, reference: str, values: Mapping[str, str], folder: Path) -> Any:
    if reference:
        found = manager.look_up_case(reference)
        if not found.is_redirect:
            raise click.UsageError("No case has that reference.")
        return {"id": found.headers["Location"].rpartition("/")[2], "reference": reference}
    about = json.dumps([str(folder.resolve()), values], sort_keys=True)
    key = {"Idempotency-Key": hashlib.sha256(about.encode()).hexdigest()}
    return manager.api("POST", "/api/v1/existing-cases", json=values, headers=key)


def _print_account(manager: Player, place: str, unread: Sequence[str]) -> bool:
    """A file that waits with a reason, as for the antivirus, is listed and not waited for."""
    click.echo("The files are being checked.")
    lines = manager.api("GET", place)
    while any(one["state"] == FileState.CHECKING.name and not one["words"] for one in lines):
        time.sleep(1)
        lines = manager.api("GET", place)
    for one in reversed(lines):
        click.echo(f"{FileState[one['state']]}: {one['path']}: {one['words']}")
    counts = Counter(FileState[one["state"]] for one in reversed(lines))
    click.echo("\n".join([*unread, " ".join(f"{one}: {n}." for one, n in counts.items())]))
    return not unread and counts.keys() <= {FileState.TAKEN, FileState.REPEATED}
