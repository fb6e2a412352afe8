"""The options of ``lockgate add-administrator`` and ``reset-link``.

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

    Use it when nobody on the account's cases can agree to a link.
    """
    from services.commands.accounts.add_administrator import reset_link as link_for
    from shared.settings import load_settings

    click.echo(link_for(load_settings(), email))
