"""``lockgate models fetch``."""

from __future__ import annotations

import sys
from contextlib import closing
from pathlib import Path

import click

from services.redaction.ner.published import DEFAULT, MODELS
from shared.domain.errors import LockgateError

_WIDTH, _LINES = 30, 10


class _DownloadBar:
    """Appears with the first byte: in place on a terminal, else as a line for each tenth."""

    def __init__(self, label: str, size: int) -> None:
        self._label, self._size = label, size
        self._in_place = sys.stderr.isatty()
        self._step: int | None = None

    def show_count(self, count: int) -> None:
        step = count * (100 if self._in_place else _LINES) // self._size
        if self._step is None:
            click.echo(self._label, err=True)
        if step != self._step:
            share = count / self._size
            bar = f"[{'#' * int(_WIDTH * share):-<{_WIDTH}}] {share:4.0%}"
            click.echo("\r" * self._in_place + bar, nl=not self._in_place, err=True)
        self._step = step

    def close(self) -> None:
        if self._in_place and self._step is not None:
            click.echo(err=True)


@click.group()
def models() -> None:
    """The model that finds names."""


@models.command()
@click.option(
    "--model",
    "name",
    type=click.Choice(list(MODELS)),
    default=DEFAULT.name,
    show_default=True,
    help="The other is for tests: it misses names without capitals.",
)
@click.option(
    "--hub",
    envvar="HF_ENDPOINT",
    default="https://huggingface.co",
    show_default=True,
    show_envvar=True,
    help="The hub, or a mirror of it.",
)
@click.option(
    "--optional",
    is_flag=True,
    help="Do nothing if the model is turned off, and end with 0 if it cannot be fetched.",
)
@click.argument(
    "folder", type=click.Path(path_type=Path, exists=True, file_okay=False), required=False
)
def fetch(name: str, hub: str, folder: Path | None, *, optional: bool) -> None:
    """Download the name model, check it and install it; nothing happens if it is there.

    Without internet, give a FOLDER that holds the publisher's config.json, vocab.txt and
    model.safetensors.
    """
    from services.commands.models.fetching import fetch_model
    from shared.settings import load_settings

    settings, model = load_settings(), MODELS[name]
    if optional and not settings.ner:
        return
    size = sum(one.size for one in model.files.values())
    label = f"Fetching {name} ({size / 1e6:.0f} MB, {model.licence} licence)"
    try:
        with closing(_DownloadBar(label, size)) as bar:
            fresh = fetch_model(model, folder or hub, settings.models_dir, bar.show_count)
    except LockgateError as error:
        if not optional:
            raise
        click.echo(
            f"{error.message}\nUntil then the rules work alone, and miss more names.", err=True
        )
        return
    if fresh:
        click.echo(f"Installed {name} in {settings.models_dir}. Restart Lockgate if it is running.")
    elif not optional:
        click.echo(f"{name} is already installed in {settings.models_dir}.")
