"""The options of ``lockgate demo``, ``code`` and ``add-demo-people``.

Commands import what they need when they run.
"""

import sys
from pathlib import Path

import click


@click.command()
@click.option("--url", default="", help="A running Lockgate; without it the demo starts its own.")
@click.option(
    "--out",
    type=click.Path(path_type=Path, file_okay=False),
    default=Path("demo-output"),
    show_default=True,
    help="What each recipient received is written here.",
)
@click.option("--data", type=click.Path(path_type=Path), help="Data folder of the running one.")
@click.option(
    "--story",
    type=click.Choice(["rapid-review", "whole"]),
    default="rapid-review",
    show_default=True,
    help="To the Panel's receipt, or on to publication and a national review.",
)
def demo(url: str, out: Path, data: Path | None, story: str = "rapid-review") -> None:
    """Play a review with made-up records, and check what each recipient got."""
    from services.commands.demo import extra

    extra.require()
    from services.commands.demo.command import play

    sys.exit(play(url, out, data, story))


@click.command()
@click.argument("email")
def code(email: str) -> None:
    """Print the present sign-in code of a demo person."""
    from services.commands.demo.stories.people import present_code
    from shared.settings import load_settings

    click.echo(present_code(load_settings(), email))


@click.command(name="add-demo-people")
def add_demo_people() -> None:
    """Add the people of the demo story and print how they sign in; a live site refuses them."""
    from services.commands.accounts.add_administrator import front_desk
    from services.commands.demo.stories.people import demo_people, sign_in_lines
    from shared.settings import load_settings

    settings = load_settings()
    with front_desk(settings) as desk:
        demo_people(settings, desk)
    click.echo(sign_in_lines(settings))
