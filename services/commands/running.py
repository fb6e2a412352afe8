"""``lockgate run``, ``serve`` and ``work``, which start the services.

Commands import what they need when they run.
"""

import sys
from collections.abc import Callable
from typing import Any

import click

from shared.system.heap import loading_for_good

_WAY_IN = "If nobody can sign in, stop Lockgate and run: lockgate add-administrator"


@click.command()
@click.option(
    "--no-demo-people",
    is_flag=True,
    help="Use this for real records. It adds no accounts, so there must be some already.",
)
@click.option("--trial-link", is_flag=True, help="In a container: enter by a secret link.")
def run(*, no_demo_people: bool, trial_link: bool = False) -> None:
    """Start Lockgate: all four services, their workers and pages, on this machine."""
    import secrets
    from dataclasses import replace
    from urllib.parse import urlsplit

    with loading_for_good():
        from services.commands.demo.free_port import free_port
        from services.commands.demo.stories.people import demo_people, is_live_site, sign_in_lines
        from services.commands.demo.trial.link import KEY, require_link
        from services.commands.demo.trial.pages import open_trial
        from services.hosting.embedded import serve
        from shared.settings import load_settings

    settings = load_settings()
    if not settings.port:  # chosen before the start: the site's address stands in emails
        settings = load_settings(port=free_port())

    adds_demo_people = not (no_demo_people or is_live_site(settings))
    trial, secret = False, secrets.token_urlsafe(24)
    entrance = f"{settings.base_url}/?{KEY}={secret}" if trial_link else settings.base_url

    def ready(_site: Any) -> None:
        click.echo(f"\nLockgate answers on {entrance}")
        if urlsplit(settings.base_url).port != settings.port:
            click.echo(f"It listens on {settings.host}:{settings.port}")
        click.echo(f"Data lies in {settings.data_dir.resolve()}\n")
        if adds_demo_people:
            click.echo(sign_in_lines(settings))
        elif not no_demo_people:
            click.echo(f"This site is live, so it has no example accounts. {_WAY_IN}\n")
        if trial:
            click.echo(f"New here? Open {entrance} and try a file, or press 'Load example cases'.")
            click.echo("You pick a person there, and need no password or code.\n")
        click.echo("Press Ctrl-C to stop. Your data stays.")
        sys.stdout.flush()

    def prepare(site: Any) -> None:
        nonlocal trial
        for service in site.services if trial_link else ():
            require_link(service.web, secret)
        _close_example_accounts(settings, lambda: site.people)
        if adds_demo_people:
            demo_people(site.settings, site.people)
            trial = open_trial(
                site, replace(settings, host="127.0.0.1") if trial_link else settings
            )

    serve(settings, prepare, ready)


def _close_example_accounts(settings: Any, open_front_desk: Callable[[], Any]) -> None:
    """On a live site, do so before anybody can sign in."""
    from services.commands.demo.stories import people

    if not (people.is_live_site(settings) and people.has_sign_ins(settings)):
        return
    if closed := people.shut_out_demo_people(settings, open_front_desk()):
        click.echo(f"This site is live, so its {closed} example accounts were closed.")


@click.command()
@click.argument("service")
def serve(service: str) -> None:
    """Run the web process of one separate SERVICE, which answers its pages and its API."""
    with loading_for_good():
        from services.hosting import standalone
        from shared.settings import load_settings

    settings = load_settings()
    if service == "intake":
        _close_example_accounts(settings, lambda: standalone.open_people(settings))
    standalone.serve(
        service,
        settings,
        lambda port: click.echo(f"{service} answers on {settings.host}:{port}"),
    )


@click.command()
@click.argument("service")
@click.option("--queue", "queues", multiple=True, help="Only this queue; may be repeated.")
@click.option(
    "--consumers",
    type=int,
    help="How many slow jobs to work on at once. [default: 1, or 2 for redaction]",
)
def work(service: str, queues: tuple[str, ...], consumers: int | None) -> None:
    """Run the worker of one separate SERVICE, which handles its events and scheduled jobs."""
    with loading_for_good():
        from services.hosting import standalone
        from shared.runtime.runner import Lanes
        from shared.settings import load_settings

    if consumers is None:
        consumers = 2 if service == "redaction" else 1  # a long scan leaves a letter its turn
    lanes = Lanes(queues=queues, consumers=consumers)
    standalone.work(service, load_settings(), lanes, lambda: click.echo(f"{service} works"))
