"""``lockgate models fetch``."""

from pathlib import Path

import click

from services.redaction.ner.published import DEFAULT, MODELS
from shared.domain.errors import LockgateError
from shared.system.progress import Progress

_WIDTH = 30
_CHECKING = "Checking and installing the name model"


class _DownloadBar:
    """Names the download when its first byte comes, and then shows how much of it is there."""

    def __init__(self, label: str, size: int, progress: Progress) -> None:
        self._label, self._size, self._progress = label, size, progress
        self._has_begun = False

    def show_count(self, count: int) -> None:
        share = count / self._size
        bar = f"[{'#' * int(_WIDTH * share):-<{_WIDTH}}] {share:4.0%}"
        if not self._has_begun:
            self._has_begun = True
            self._say(self._label)
        if count < self._size:
            self._progress.doing = bar
        else:
            self._say(bar)
            self._progress.doing = _CHECKING

    def _say(self, line: str) -> None:
        with self._progress.making_way():
            click.echo(line, err=True)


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
        with Progress(_CHECKING if folder else "Looking for the name model") as progress:
            bar = _DownloadBar(label, size, progress)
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
