"""``lockgate models fetch``."""

from pathlib import Path

import click

from services.redaction.ner.published import DEFAULT, MODELS, Published
from shared.domain.errors import LockgateError, Unavailable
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


def fetch_with_progress(model: Published, source: Path | str, folder: Path) -> bool:
    """Do what ``fetch_model`` does, and show on the terminal how far it is."""
    from services.commands.models.fetching import fetch_model

    size = sum(file.size for file in model.files.values())
    label = f"Fetching {model.name} ({size / 1e6:.0f} MB, {model.licence} licence)"
    doing = _CHECKING if isinstance(source, Path) else "Looking for the name model"
    with Progress(doing) as progress:
        return fetch_model(model, source, folder, _DownloadBar(label, size, progress).show_count)


def fetch_for_command(folder: Path) -> None:
    """Fetch the model for a command that needs it. Raises Unavailable ``name-model-missing``."""
    hub = fetch.make_context("fetch", []).params["hub"]  # the one that `models fetch` would use
    try:
        fetch_with_progress(DEFAULT, hub, folder)
    except LockgateError as error:
        said = (
            f"No file was opened, because the name model could not be fetched. {error.message} "
            "To work without the model, and miss more names, set LOCKGATE_NER=false."
        )
        raise Unavailable("name-model-missing", said, reason=error.code) from error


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
    from shared.settings import load_settings

    settings = load_settings()
    if optional and not settings.ner:
        return
    try:
        fresh = fetch_with_progress(MODELS[name], folder or hub, settings.models_dir)
    except LockgateError as error:
        if not optional:
            raise
        click.echo(
            f"{error.message}\nUntil then the rules work alone on a practice site, and miss "
            "more names. A live site's documents wait.",
            err=True,
        )
        return
    if fresh:
        click.echo(f"Installed {name} in {settings.models_dir}.")
    elif not optional:
        click.echo(f"{name} is already installed in {settings.models_dir}.")
