"""Makes a site's databases and root key, and invites its administrator; run as Lockgate's user."""

import os
import sys

import click

from services.commands.accounts.add_administrator import (
    front_desk,
    invite_administrator,
    reset_link,
)
from services.commands.stores.make_buckets import prepare_stores
from services.intake.people.handlers.colleagues import find_account
from services.intake.people.records import Person
from shared.domain.errors import Conflict, LockgateError
from shared.runtime import compose
from shared.settings import Settings, load_settings


def _invite(settings: Settings, name: str, email: str) -> str:
    """A new link each time until somebody has used one. No account is ever reset."""
    if compose.is_before_first_start(settings):
        prepare_stores(settings, warn=click.echo)
    try:
        with front_desk(settings) as desk, desk.uow_factory() as uow:
            people, is_known = uow.find(Person), find_account(email, uow, desk)
    except Conflict as error:
        if error.code != "already-running":
            raise
        return "Lockgate is running. It takes up these settings when you restart it."
    if any(one.password_hash for one in people):
        return f"Sign in at {settings.base_url}"
    link = reset_link(settings, email) if is_known else invite_administrator(settings, name, email)
    return f"The administrator's invitation, which works once: {link}"


if __name__ == "__main__":
    try:
        click.echo(
            _invite(
                load_settings(), os.environ["ADMINISTRATOR_NAME"], os.environ["ADMINISTRATOR_EMAIL"]
            )
        )
    except LockgateError as error:
        sys.exit(f"{error.message} [{error.code}]")
