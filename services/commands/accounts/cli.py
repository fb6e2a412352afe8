"""The options of ``lockgate add-administrator``, ``reset-link`` and ``confirm-accounts``.

Commands import what they need when they run.
"""

import click


@click.command(name="add-administrator")
@click.argument("name")
@click.argument("email")
def add_administrator(name: str, email: str) -> None:
    """Add a system administrator and print the link by which they set a password."""
    from services.commands.accounts.add_administrator import invite_administrator
    from shared.settings import load_settings

    click.echo(invite_administrator(load_settings(), name, email))


@click.command(name="reset-link")
@click.argument("email")
def reset_link(email: str) -> None:
    """Print a link that resets an account, without a second person's agreement.

    Use it when nobody on the account's cases can agree to a link. The old password, second
    factor, sessions and tokens end at once.
    """
    from services.commands.accounts.add_administrator import reset_link as link_for
    from shared.settings import load_settings

    click.echo(link_for(load_settings(), email))


@click.command(name="confirm-accounts")
@click.argument("emails", nargs=-1)
def confirm_accounts(emails: tuple[str, ...]) -> None:
    """After a restore, let the administrators and managers with these EMAILS sign in again.

    Without EMAILS, it asks about each one who waits, or only lists them if there is no terminal.
    Lockgate may be running.
    """
    from services.commands.accounts import confirming
    from shared.settings import load_settings

    if emails:
        confirming.confirm_named(load_settings(), emails)
    else:
        confirming.ask_about_accounts(load_settings())
