"""What ``lockgate export`` does, from settings: check the agreement and the folder, then write."""

import fcntl
import os
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from hashlib import sha256
from pathlib import Path

from services.commands.backup.command import ORDER
from services.commands.export.folder import (
    UNFINISHED,
    ClearFolder,
    EncryptedFolder,
    move_into_place,
)
from services.commands.export.writer import Writer
from services.commands.integrity.audit import own_log_key
from services.commands.key_operations import open_vault
from services.hosting.composition import open_records
from services.hosting.restore_marker import check_ready
from services.intake.domain.cases import Case
from services.intake.people.handlers.directory import name_of
from services.intake.people.records import CaseMembership, Person
from services.storage.handlers import export_agreements as agreements
from services.storage.handlers.export_agreements import Agreement, State
from services.storage.sealing.vault import StorageVault
from shared.adapters.migrate import state
from shared.domain.access.policy import Action, Membership, Role, Subject, Target, allows
from shared.domain.errors import Conflict, Invalid, Refused, Unavailable
from shared.files.durable import advice
from shared.files.mounts import is_unmounted
from shared.ports.unit_of_work import UnitOfWork
from shared.records.restore_holds import find_waiting_roles, is_account_held
from shared.runtime.compose import open_database
from shared.settings import Settings


def export_cases(
    settings: Settings, out: Path, reference: str, recipient: str, report: Callable[[str], None]
) -> int:
    """Write or resume the export of one case, or of all; gives how many items are damaged.

    Raises Refused unless two people agreed to exactly this, Invalid for an unknown case or an
    unsuitable folder, and Unavailable ``export-unavailable`` if the folder cannot be written.
    """
    own_log_key(settings)
    check_ready(settings.data_dir)
    out = out.resolve()
    place = sha256(os.fsencode(out)).hexdigest()
    with ExitStack() as stack:
        engines = {name: open_database(settings, name) for name in ORDER}
        for engine in engines.values():
            stack.callback(engine.dispose)
        if any(len(set(state(name, engine))) > 1 for name, engine in engines.items()):
            raise Conflict("export-schema", "Bring the databases up to date: lockgate migrate.")
        vault, _jobs = stack.enter_context(open_vault(settings))
        log, turns = vault.on_log, vault.turns
        intake = open_records("intake", engines["intake"], vault.clock)
        with intake() as uow:
            cases = _find_cases(reference, uow)
        scope = cases[0].id if reference else ""
        found = turns.read(lambda uow: agreements.find_agreement(scope, uow=uow, log=log))
        resumes = found is not None and found.folder == place
        if found and found.state is State.FINISHED and resumes and (out / UNFINISHED).exists():
            with _lock_folder(settings, out):
                move_into_place(out)
            report(f"Finished. SHA-256 of SHA256SUMS: {found.manifest}")
            return found.damaged
        agreed = _check_agreement(found, recipient)
        with intake() as uow:
            people = [
                _check_person(one, scope, uow, vault)
                for one in (agreed.proposed_by, agreed.confirmed_by)
            ]
        stack.enter_context(_lock_folder(settings, out))
        _prepare_folder(out, resumes=resumes, encrypted=bool(recipient))
        turns.write(lambda uow: agreements.start_export(scope, agreed.id, place, uow=uow, log=log))
        folder = EncryptedFolder(out, recipient) if recipient else ClearFolder(out)
        writer = Writer(agreed, engines, intake, vault, folder, report)
        digest = writer.write_export(cases, people=people, partnership=settings.partnership_name)
        damaged = sum(one.damaged for one in writer.sections)
        turns.write(
            lambda uow: agreements.finish_export(
                scope, agreed.id, digest, damaged, uow=uow, log=log
            )
        )
        move_into_place(out)
    for one in writer.sections:
        if one.omissions:
            report(f"{one.title}: {one.omissions} not exported, {one.damaged} of them damaged")
    report(f"Finished. SHA-256 of SHA256SUMS: {digest}")
    return damaged


def _find_cases(reference: str, uow: UnitOfWork) -> list[Case]:
    if not reference:
        return uow.find(Case, order_by="reference")
    if cases := uow.find(Case, reference=reference):
        return cases
    raise Invalid("case-missing", "No case has this reference. Give one like CSPR-2026-0001.")


def _check_agreement(found: Agreement | None, recipient: str) -> Agreement:
    if found is None or found.state not in {State.CONFIRMED, State.STARTED}:
        raise Refused(
            "export-not-agreed",
            "Two managers or safeguarding partners must first agree to this export, under "
            "Retention. An agreement is for one export, of one case or of every case.",
            last_proposal=str(found.state) if found else "none",
        )
    if found.recipient != recipient:
        raise Refused(
            "export-recipient",
            "--recipient is not what was agreed. Copy the command from the export's page.",
        )
    return found


def _check_person(person: str, case: str, uow: UnitOfWork, vault: StorageVault) -> str:
    """The name of somebody who agreed; raises Refused if they could not agree today."""
    account = uow.get(Person, person)
    held = uow.find(CaseMembership, person=person, case=case, revoked_at=None)
    roles = frozenset(Membership(one.case, Role(one.role)) for one in held)
    if is_account_held(person, uow) or find_waiting_roles(person, roles, uow):
        raise Refused(
            "export-person-unconfirmed",
            "Somebody who agreed has not been confirmed since the restore. Have them confirmed, "
            "or withdraw the proposal and agree again.",
        )
    subject = Subject(person, frozenset(map(Role, account.roles)), memberships=roles)
    action = Action.EXPORT_CASE if case else Action.EXPORT_ALL
    if not account.active or not allows(subject, action, Target(case=case)):
        raise Refused(
            "export-person-left",
            "Somebody who agreed has lost their role since. Withdraw the proposal and agree again.",
        )
    return name_of(person, uow=uow, vault=vault)


def _prepare_folder(out: Path, *, resumes: bool, encrypted: bool) -> None:
    expected = {"lost+found", UNFINISHED} if resumes else {"lost+found"}
    if any(one.name not in expected for one in out.iterdir()):
        raise Invalid("export-folder", "The folder is not empty. Choose a new or empty one.")
    out.chmod(0o700)
    if out.stat().st_mode & 0o077 and not encrypted:
        raise Invalid("export-folder", "This disk cannot keep files private. Choose another.")


@contextmanager
def _lock_folder(settings: Settings, out: Path) -> Iterator[None]:
    """Make the folder, keep other exports out, and explain the file system's errors."""
    if out.is_relative_to(settings.data_dir.resolve()):
        raise Invalid("export-folder", "Choose a folder outside the data folder.")
    if is_unmounted(out):
        raise Unavailable("export-unavailable", "The disk is not mounted. Mount it and try again.")
    try:
        out.mkdir(parents=True, exist_ok=True, mode=0o700)
        handle = os.open(out, os.O_RDONLY | os.O_DIRECTORY)
        try:
            fcntl.flock(handle, fcntl.LOCK_EX | fcntl.LOCK_NB)
            yield
        finally:
            os.close(handle)
    except BlockingIOError as error:
        raise Conflict("export-busy", "Another export is writing to this folder.") from error
    except OSError as error:
        raise Unavailable(
            "export-unavailable",
            f"The export cannot be written. {advice(error)} The same command resumes it.",
            errno=error.errno,
        ) from error
