"""``lockgate dead-letters``: messages that were given up, listed, put back or discarded.

For an installation's operator, as the page **Dead letters** is for its administrator. Works whether
Lockgate runs or not. Putting one back is on the transparency log, as it is from the page, and so is
discarding one.
"""

import hashlib
import re
import sys

import click

from shared.contracts.queues import QUEUES
from shared.ports.bus import Bus, DeadLetter

_ACTOR = "command-line"
_CODE = re.compile(r"[a-z0-9-]{1,60}")


@click.group(name="dead-letters")
def dead_letters() -> None:
    """Messages between services that were given up: list, put back or discard them."""


@dead_letters.command(name="list")
def list_letters() -> None:
    """Print each with its queue, id, type, reason and attempts; ends with 1 while there are any."""
    bus = _bus()
    letters = [letter for queue in QUEUES for letter in bus.dead_letters(queue)]
    for one in sorted(letters, key=lambda letter: letter.died_at):
        click.echo(_describe_letter(one))
    click.echo(f"{len(letters)} dead letters")
    sys.exit(1 if letters else 0)


@dead_letters.command()
@click.option("--reason", default="", help="Only those that were given up for this reason.")
@click.option("--message", default="", help="Only the one with this id.")
@click.argument("queue", type=click.Choice(QUEUES))
def replay(queue: str, reason: str, message: str) -> None:
    """Put the dead letters of QUEUE back on it, once its cause is mended."""
    from services.commands.key_operations import open_vault
    from shared.domain.ids import new_id
    from shared.ports.vault import LogEntry

    bus = _bus()
    chosen = [one.message.id for one in _choose_letters(bus, queue, reason, message)]
    with open_vault() as (vault, _jobs):
        back = [one for one in chosen if bus.replay(queue, one)]
        for one in back:
            facts: dict[str, str | int] = {"by": _ACTOR, "queue": queue, "message": one}
            entry = f"{new_id('replay')}.{one}"
            vault.log(LogEntry(entry, "dead-letter-replayed", "", facts))
    click.echo(f"{len(back)} put back on {queue}")
    sys.exit(0 if back else 1)


@dead_letters.command()
@click.option("--reason", default="", help="Those that were given up for this reason.")
@click.option("--message", default="", help="The one with this id.")
@click.option("--yes", is_flag=True, help="Do not ask.")
@click.argument("queue", type=click.Choice(QUEUES))
def discard(queue: str, reason: str, message: str, *, yes: bool) -> None:
    """Remove dead letters of QUEUE for good. What a genuine one asked for is then never done."""
    from services.commands.key_operations import open_vault
    from shared.domain.ids import new_id
    from shared.ports.vault import LogEntry

    if not (reason or message):
        raise click.UsageError("Say which, with --reason or --message. 'list' shows both.")
    bus, gone = _bus(), 0
    chosen = _choose_letters(bus, queue, reason, message)
    for one in chosen:
        click.echo(_describe_letter(one))
    if chosen and not yes:
        click.confirm(f"Discard these {len(chosen)}? They cannot be replayed later.", abort=True)
    with open_vault() as (vault, _jobs):
        for one in chosen:
            # Logged first: a death in between leaves the letter, never a removal without a record.
            vault.log(LogEntry(new_id("drop"), "dead-letter-discarded", "", _list_facts(one)))
            gone += bus.discard(one)
    click.echo(f"{gone} of {len(chosen)} discarded from {queue}")
    sys.exit(0 if chosen and gone == len(chosen) else 1)


def _choose_letters(bus: Bus, queue: str, reason: str, message: str) -> list[DeadLetter]:
    return [
        one
        for one in bus.dead_letters(queue)
        if reason in ("", one.reason) and message in ("", one.message.id)
    ]


def _describe_letter(letter: DeadLetter) -> str:
    died = letter.died_at.isoformat(timespec="seconds")
    what = f"{letter.queue} {letter.message.id} {letter.message.type}"
    return f"{died} {what} {letter.reason} after {letter.attempts}"


def _list_facts(letter: DeadLetter) -> dict[str, str | int]:
    """What the log keeps of a letter. Its sender wrote its labels, so only ids and codes pass."""
    from shared.domain.ids import is_id

    return {
        "by": _ACTOR,
        "queue": letter.queue,
        "message": letter.message.id if is_id(letter.message.id) else "",
        "reason": letter.reason if _CODE.fullmatch(letter.reason) else "",
        "sha256": hashlib.sha256(letter.message.payload).hexdigest(),
    }


def _bus() -> Bus:
    from shared.adapters.clock_system import SystemClock
    from shared.runtime.compose import open_bus
    from shared.settings import load_settings

    return open_bus(load_settings(), SystemClock())
