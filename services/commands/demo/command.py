"""``lockgate demo``: plays the story, then checks each promise on what came out.

Plays against a running Lockgate whose data folder is at hand, or starts one of its own in a
temporary folder. Ends with a table, a folder of what each recipient received, one page that shows
it all, and exit status 1 when any promise was broken.
"""

import os
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

import requests
from rich.console import Console
from rich.table import Table
from rich.text import Text

from services.commands.demo.checks import Verdict, check_promises
from services.commands.demo.free_port import free_port
from services.commands.demo.pack import arrivals, unzipped
from services.commands.demo.page import PAGE, write_page, write_unfinished_page
from services.commands.demo.stories import cast
from services.commands.demo.stories.client import Player, StoryError
from services.commands.demo.stories.passages import WITH_THE_SCHOOL
from services.commands.demo.stories.people import PLAYERS, has_sign_ins, is_live_site, sign_ins
from services.commands.demo.stories.story import TITLES, Story, Told
from services.commands.demo.stories.whole_story import STORIES
from shared.adapters.http_client import open_session
from shared.settings import Settings, load_settings
from shared.system.progress import Progress

_PROJECT = Path(__file__).resolve().parents[3]
START_SECONDS = 300.0
_COLOURS = {"Kept": "green", "Broken": "red"}


def play(url: str, out: Path, data: Path | None, name: str = "rapid-review") -> int:
    """Play the story of this name and check it; returns the exit status."""
    console = Console(highlight=False)
    settings = load_settings()
    steps: list[str] = []
    progress = Progress("Starting Lockgate")

    def say(line: str) -> None:
        with progress.making_way():
            console.print(f"[dim]{progress.seconds:6.1f} s[/dim] ", Text(line), soft_wrap=True)

    def told(line: str) -> None:
        steps.append(line)
        say(line)

    def begin_check(line: str) -> None:
        progress.doing = line

    with progress:
        with _site(url, data, settings, say) as known:
            # An earlier run's page must not outlive this run's files, however this run ends.
            write_unfinished_page(out, [])
            progress.doing = "Playing the next step"
            story = STORIES[name](players(known), told, theirs=WITH_THE_SCHOOL, titles=TITLES)
            try:
                story.play()
            except StoryError as error:
                write_unfinished_page(out, steps, str(error))
                with progress.making_way():
                    console.print("[red]The story stopped:[/red]", Text(str(error)))
                    _print_address(console, out)
                return 1
            write_received(story, known, out)
            verdicts = check_promises(story, known, out, begin_check)
            progress.doing = "Drawing the copies for the page"
        with progress.making_way():
            _print_verdicts(console, verdicts)
        write_page(story, verdicts, steps, known, out)
    _print_address(console, out)
    return 0 if all(verdict.kept for verdict in verdicts) else 1


def players(settings: Settings) -> dict[str, Player]:
    """Everybody in the story, ready to sign in."""
    known = sign_ins(settings)
    return {
        one.key: Player(
            settings.base_url, one.email, known[one.key]["password"], known[one.key]["totp"]
        )
        for one in PLAYERS
    }


@contextmanager
def _site(url: str, data: Path | None, settings: Settings, say: Told) -> Iterator[Settings]:
    """The running site that was named or is found at the usual place, or one of our own."""
    at_hand = data.resolve() if data else settings.data_dir
    usual = replace(settings, base_url=url.rstrip("/") or settings.base_url, data_dir=at_hand)
    has_people = has_sign_ins(usual) and not is_live_site(usual)
    if has_people and answers(usual.base_url):
        say(f"Playing on the Lockgate that runs at {usual.base_url}")
        yield usual
        return
    if url:
        raise SystemExit(
            f"No practice site with demo people answers at {url}; give --data as well."
        )
    folder = Path(tempfile.mkdtemp(prefix="lockgate-demo-"))
    own = replace(settings, data_dir=folder, base_url=f"http://127.0.0.1:{free_port()}")
    say(f"Starting a Lockgate of our own in {folder}")
    process = start(own, LOCKGATE_PARTNERSHIP_NAME=cast.PARTNERSHIP)
    try:
        wait_until_up(own, process)
        yield own
    finally:
        process.terminate()
        process.wait(timeout=60)
        shutil.rmtree(folder, ignore_errors=True)


def answers(base: str) -> bool:
    """Whether a Lockgate answers at this address."""
    try:
        with open_session() as session:
            return session.get(f"{base}/api/v1/health", timeout=10).ok
    except requests.RequestException:
        return False


def start(settings: Settings, **variables: str) -> subprocess.Popen[bytes]:
    """A Lockgate in a process of its own on these settings' folder and address."""
    port = settings.base_url.rpartition(":")[2]
    environment = {
        **{k: v for k, v in os.environ.items() if not k.startswith("LOCKGATE_")},
        "LOCKGATE_DATA_DIR": str(settings.data_dir),
        "LOCKGATE_BASE_URL": settings.base_url,
        "LOCKGATE_PORT": port,
        "LOCKGATE_DATABASE_URL": settings.database_url,
        "LOCKGATE_PANEL_MAILBOX": settings.panel_mailbox,  # with the mail folder: nothing leaves
        "LOCKGATE_OCR": str(settings.ocr),
        "LOCKGATE_NER": str(settings.ner),
        "LOCKGATE_MODELS_DIR": str(settings.models_dir),
        **variables,
    }
    if settings.database_password_file is not None:
        environment["LOCKGATE_DATABASE_PASSWORD_FILE"] = str(settings.database_password_file)
    return subprocess.Popen(
        [sys.executable, "-m", "services.cli", "run"],
        cwd=_PROJECT,
        env=environment,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
    )


def wait_until_up(settings: Settings, process: subprocess.Popen[bytes]) -> None:
    """Return when the site answers; raises StoryError when it ended or takes too long."""
    end = time.monotonic() + START_SECONDS
    while not answers(settings.base_url):
        if process.poll() is not None or time.monotonic() > end:
            raise StoryError("Lockgate did not start; see the folder logs in its data folder")
        time.sleep(0.2)


def write_received(story: Story, settings: Settings, out: Path) -> None:
    """Lay out what each recipient received, one folder each."""
    out.mkdir(parents=True, exist_ok=True)
    received = {
        key: unzipped(bundle) | story.chronologies.get(key, {}) | story.single_pdfs.get(key, {})
        for key, bundle in story.bundles.items()
    }
    received["panel"] = {}  # so that an earlier run's pack is never taken for this run's
    for pack in arrivals(settings, story.case) or ([unzipped(story.pack)] if story.pack else []):
        received["panel"] = pack
    received["public"] = {f"review-{n}.pdf": one for n, one in enumerate(story.published, start=1)}
    for key, files in received.items():
        shutil.rmtree(out / key, ignore_errors=True)
        for name, content in files.items():
            path = out.joinpath(key, *(part for part in name.split("/") if part != ".."))
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(content)


def _print_verdicts(console: Console, verdicts: list[Verdict]) -> None:
    table = Table(title="The promises, checked on what came out", show_lines=True)
    for heading in ("Promise", "Result", "What was found"):
        table.add_column(heading)
    for verdict in verdicts:
        outcome = Text(verdict.outcome, style=_COLOURS.get(verdict.outcome, "yellow"))
        table.add_row(Text(verdict.promise), outcome, Text(verdict.finding))
    console.print(table)


def _print_address(console: Console, out: Path) -> None:
    console.print("Open this page in a browser to see what happened:")
    # On one line, however long, so that the terminal makes a link of it.
    console.print(Text((out / PAGE).resolve().as_uri()), soft_wrap=True)
