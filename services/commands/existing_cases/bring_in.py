"""``lockgate bring-in``: an existing case and its folder, through the API and as its manager."""

import hashlib
import io
import json
import os
import time
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from datetime import UTC, datetime
from pathlib import Path, PurePosixPath
from typing import Any

import click

from services.commands.demo.stories.client import NotNow, Player, StoryError
from services.commands.demo.stories.sending import send_to_folder
from services.commands.manager_session import ManagerSession, parse_origin
from services.intake.domain.case_records import WrongFields, check_values
from services.intake.domain.documents.accepted import OWN_RECORDS, OWN_RECORDS_NAME
from services.intake.domain.start.earlier_steps import check_steps
from services.intake.handlers.documents.folders import FileState
from services.intake.people.records import AgencyKind
from services.intake.review.handlers.start.existing_cases import EXISTING_FIELDS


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
    # A code works once, so whatever can be checked without the site is checked before signing in.
    origin = parse_origin(url)
    entries = list(_list_entries(folder))
    if all(one.endswith("/") for one in entries):
        raise click.UsageError("That folder holds no files.")
    _check_choices(entries, chosen)
    if not case:
        _check_dates(values)
    manager = ManagerSession(origin, email, click.prompt("Password", hide_input=True), totp="")
    try:
        known = _find_case(manager, case) if case else None  # before any agency is added
        agencies = _choose_agencies(manager, entries, chosen)
        found = known or _open_case(manager, values, folder)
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


def _check_dates(values: Mapping[str, str]) -> None:
    """Raise UsageError for whatever the site would refuse in the file of dates."""
    answers = dict(values)
    exact_dates = answers.pop("exact_dates", None)
    if exact_dates is not None and exact_dates.lower() not in {"true", "false"}:
        raise click.UsageError("Correct the file of dates.\nexact_dates: Write true or false")
    if unknown := answers.keys() - {field.name for field in EXISTING_FIELDS}:
        raise click.UsageError(f"The file of dates cannot have: {', '.join(sorted(unknown))}.")
    try:
        check_steps(check_values(EXISTING_FIELDS, answers, datetime.now(UTC)))
    except WrongFields as error:
        lines = [f"{name}: {advice}" for name, advice in error.errors.items()]
        raise click.UsageError("\n".join(["Correct the file of dates.", *lines])) from error


def _check_choices(entries: Sequence[str], chosen: Mapping[str, str]) -> None:
    """Raise UsageError for an unknown kind of agency, and warn of a subfolder that is not there."""
    folders = {parent for path in entries for parent in PurePosixPath(path).parents}
    folders |= {PurePosixPath(path) for path in entries if path.endswith("/")}
    for folder, choice in chosen.items():
        kind = choice.partition(":")[2]
        if kind and kind not in set(AgencyKind):
            raise click.UsageError(
                f'"{kind}" is not a kind of agency. The kinds: {", ".join(AgencyKind)}.'
            )
        if PurePosixPath(folder) not in folders:
            click.echo(f'There is no subfolder "{folder}", so its option does nothing.', err=True)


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


def _find_case(manager: ManagerSession, reference: str) -> dict[str, str]:
    found = manager.look_up_case(reference)
    if not found.is_redirect:
        raise click.UsageError("No case has that reference.")
    return {"id": found.headers["Location"].rpartition("/")[2], "reference": reference}


def _open_case(manager: Player, values: Mapping[str, str], folder: Path) -> Any:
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
