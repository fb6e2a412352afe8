"""The sections of docs/commands.md: what ``--help`` says of each command."""

import inspect
from collections.abc import Iterator

import click

from services.cli import cli
from tests.manual.markdown import Entries, unwrap

SOURCE = "the commands' `--help`, which is in `services/commands`,"


def read_parts() -> dict[str, object]:
    """Return what the template can use."""
    sections = {name: _write_section(name, command) for name, command in find_commands(cli)}
    return {"commands": Entries(sections, "\n\n".join)}


def find_commands(group: click.Group, before: str = "") -> Iterator[tuple[str, click.Command]]:
    """Yield every command, with its name as it is typed after ``lockgate``."""
    for name, command in group.commands.items():
        if isinstance(command, click.Group):
            yield from find_commands(command, f"{before}{name} ")
        else:
            yield f"{before}{name}", command


def _write_section(name: str, command: click.Command) -> str:
    context = click.Context(command)
    options = [param for param in command.params if isinstance(param, click.Option)]
    arguments = [param for param in command.params if isinstance(param, click.Argument)]

    paragraphs = [f"### lockgate {name}"]
    if arguments:
        usage = " ".join(argument.make_metavar(context) for argument in arguments)
        paragraphs.append(f"`lockgate {name} {usage}`")
    paragraphs += map(_write_prose, inspect.cleandoc(command.help or "").split("\n\n"))
    records = filter(None, (option.get_help_record(context) for option in options))
    lines = [f"- `{usage}`: {_write_prose(text)}" for usage, text in records]
    if lines:
        paragraphs.append("\n".join(lines))
    return "\n\n".join(paragraphs)


def _write_prose(text: str) -> str:
    """Return help as Markdown, which would take a word such as <label> for HTML."""
    return unwrap(text).replace("<", "&lt;")
