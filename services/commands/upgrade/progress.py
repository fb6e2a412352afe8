"""What an upgrade says, and how it outlasts a lost connection."""

import signal
from contextlib import suppress

import click


def outlast_terminal() -> None:
    """Go on if the connection drops, and treat ``kill`` as Ctrl-C, which tidies up."""
    signal.signal(signal.SIGHUP, signal.SIG_IGN)
    signal.signal(signal.SIGTERM, signal.default_int_handler)


def say(line: str) -> None:
    """Print a line. If the terminal has gone, the site must still be started again."""
    with suppress(OSError):
        click.echo(line)
