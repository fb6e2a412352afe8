"""``lockgate migrate``, ``make-buckets`` and ``copies-to-close``.

Commands import what they need when they run.
"""

import click


@click.command()
@click.option("--service", default="", help="Only this service's, which runs apart.")
def migrate(service: str) -> None:
    """Bring every service's database up to date, or that of one service."""
    from shared.adapters.migrate import migrate as bring_up
    from shared.contracts.events import SERVICES
    from shared.runtime.compose import open_database
    from shared.settings import load_settings

    settings = load_settings()
    for name in (service,) if service else SERVICES:
        engine = open_database(settings, name)
        bring_up(name, engine)
        engine.dispose()
        click.echo(f"{name}: up to date")


@click.command(name="make-buckets")
@click.option(
    "--new-copy",
    is_flag=True,
    help="Make and fill a new copy of a keyring that is in use. Not for a copy that is only away.",
)
def make_buckets(*, new_copy: bool) -> None:
    """Make the buckets and folders of the object store and of the keyring that are not there.

    A copy of the keyring that lacks some keys is filled from the others.
    """
    from services.commands.stores.make_buckets import prepare_stores
    from shared.settings import load_settings

    places = prepare_stores(
        load_settings(), warn=lambda text: click.echo(text, err=True), allows_new_copy=new_copy
    )
    click.echo(f"{places} places of objects and keys are there")


@click.command()
def copies_to_close() -> None:
    """After migrate, list the copies that the first start will close. Closes none.

    It prints two lists. One has the copies that will close because they show hidden words. The
    other has the relatives' copies that are paused until people have chosen their passages.
    """
    from services.commands.stores.closing_copies import print_copies_to_close

    print_copies_to_close()
