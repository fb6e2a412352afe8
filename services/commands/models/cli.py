"""``lockgate models fetch``."""

from __future__ import annotations

import sys
from contextlib import ExitStack
from pathlib import Path

import click

from services.redaction.ner.published import DEFAULT, MODELS
from shared.domain.errors import Unavailable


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
    bar, done = click.progressbar(length=size, label=label, width=0, file=sys.stderr), -1
    try:
        with ExitStack() as stack:

            def show_progress(count: int) -> None:
                nonlocal done
                if done < 0:
                    stack.enter_context(bar)
                bar.update(count - max(done, 0))
                done = count

            fresh = fetch_model(model, folder or hub, settings.models_dir, show_progress)
    except Unavailable as error:
        if not optional:
            raise
        click.echo(f"{error.message}\nWithout the model, Lockgate misses more names.", err=True)
        return
    if fresh:
        click.echo(f"Installed {name} in {settings.models_dir}. Restart Lockgate if it is running.")
    elif not optional:
        click.echo(f"{name} is already installed in {settings.models_dir}.")
