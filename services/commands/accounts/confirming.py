"""Whoever restores confirms the administrators and managers, who then confirm everybody else.

The restore has closed every account before anything is asked, and each answer is saved by itself.
An interruption therefore leaves the rest closed.
"""

import sys
from collections.abc import Collection, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass

import click

from services.commands.key_operations import open_vault
from services.hosting.composition import open_records
from services.hosting.restore_marker import check_ready
from services.intake.people.domain import OPERATOR, index_form
from services.intake.people.handlers import directory
from services.intake.people.handlers.account_changes.held_accounts import find_leaders
from services.intake.people.handlers.directory import PersonView
from services.intake.people.handlers.restore_holds import log_decision
from shared.domain.access.policy import Role
from shared.domain.errors import Invalid
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.records.restore_holds import HoldKind, RestoreHold, find_held
from shared.runtime.compose import open_database
from shared.settings import Settings

_BEFORE_ASKING = (
    "The backup does not know who has left since. Answer n for anybody who has left or lost that "
    "role, or whose password or phone was reset since. Their account then stays closed."
)
_AFTERWARDS = "To confirm them, run this in the operator's shell: lockgate confirm-accounts"


@dataclass(frozen=True, slots=True)
class _Accounts:
    """The two services that hold accounts. A command cannot send events, so it writes to both."""

    intake: UnitOfWorkFactory
    notification: UnitOfWorkFactory
    vault: Vault

    def list_waiting(self) -> list[PersonView]:
        """Return the administrators and managers who are not confirmed."""
        with self.intake() as uow:
            leaders = find_leaders(find_held(HoldKind.ACCOUNT, uow), uow)
            return directory.see_some(leaders, uow=uow, vault=self.vault)

    def confirm(self, person: PersonView) -> None:
        """Intake comes last, so that after an interruption the person is asked about again."""
        with self.intake() as uow:
            holds = uow.find(RestoreHold, what=HoldKind.ACCOUNT, about=person.id)
        for hold in holds:
            log_decision(hold, reopened=True, by=OPERATOR, vault=self.vault)
            for units in (self.notification, self.intake):
                with units() as uow:
                    uow.remove(RestoreHold, hold.id)
                    uow.commit()


def ask_about_accounts(settings: Settings, *, asks: bool = True) -> None:
    """Ask about each administrator and manager who waits, and name those who still do.

    Only a person at a terminal is asked. A script that answers y to everything cannot know who
    has left.
    """
    with _open_accounts(settings) as accounts:
        waiting = accounts.list_waiting()
        if waiting and asks and sys.stdin.isatty() and sys.stdout.isatty():
            click.echo(_BEFORE_ASKING)
            try:
                for person in waiting:
                    if click.confirm(f"Confirm {_describe(person)}?", default=None):
                        accounts.confirm(person)
            except click.Abort:
                click.echo()  # What is left is named below, and the restore goes on.
            waiting = accounts.list_waiting()
    for person in waiting:
        click.echo(f"Not confirmed, and cannot sign in: {_describe(person)}")
    click.echo(_AFTERWARDS if waiting else "No administrator or manager waits to be confirmed.")


def confirm_named(settings: Settings, emails: Collection[str]) -> None:
    """Confirm these accounts, or none of them. Raises Invalid ``account-not-waiting``."""
    with _open_accounts(settings) as accounts:
        waiting = {index_form(person.email): person for person in accounts.list_waiting()}
        named = set(map(index_form, emails))
        if unknown := sorted(named - waiting.keys()):
            for address in unknown:  # An error holds no address.
                click.echo(f"Not waiting: {address}", err=True)
            raise Invalid(
                "account-not-waiting",
                "Nobody was confirmed, because no administrator or manager waits under an address "
                "above. Run lockgate confirm-accounts by itself to see who waits.",
            )
        for address in sorted(named):
            accounts.confirm(waiting[address])
            click.echo(f"Confirmed: {_describe(waiting[address])}")


@contextmanager
def _open_accounts(settings: Settings) -> Iterator[_Accounts]:
    check_ready(settings.data_dir)
    with open_vault(settings) as (vault, _jobs), ExitStack() as stack:

        def open_units(service: str) -> UnitOfWorkFactory:
            engine = open_database(settings, service)
            stack.callback(engine.dispose)
            return open_records(service, engine, vault.clock)

        yield _Accounts(open_units("intake"), open_units("notification"), vault)


def _describe(person: PersonView) -> str:
    if Role.ADMINISTRATOR not in person.roles:
        return f"{person.called}, manager"
    return f"{person.called}, administrator{' and manager' if Role.MANAGER in person.roles else ''}"
