"""Writes the one page that shows a run of the demo. It needs no server, network or script."""

import shutil
from collections.abc import Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from jinja2 import ChoiceLoader, Environment, PackageLoader, PrefixLoader

from services.commands.demo.checks import Verdict
from services.commands.demo.comparisons import (
    RECIPIENTS,
    SOURCES,
    compare_records,
    compare_report,
    open_family_papers,
)
from services.commands.demo.exhibits import Exhibit, Exhibitor
from services.commands.demo.stories import cast, files
from services.commands.demo.stories.story import READERS, Story
from services.hosting.safeguards import requires_landlock
from shared.adapters.sandbox.process import ProcessSandbox
from shared.settings import Settings
from shared.version import __version__
from shared.web.pages import assets
from shared.web.pages.layout import format_count

PAGE = "index.html"
_PAGE_FILES = "index-files"
_STYLES = (
    assets.FOLDER / "govuk" / "govuk-frontend.min.css",
    Path(__file__).parent / "templates" / "demo" / "run" / "run.css",
)


def write_page(
    story: Story, verdicts: Sequence[Verdict], steps: Sequence[str], settings: Settings, out: Path
) -> None:
    """Write the page for a finished story, from the files that ``write_received`` laid out."""
    _clear(out)
    (out / SOURCES).mkdir()
    sandbox = ProcessSandbox(require_landlock=requires_landlock(settings))
    exhibitor = Exhibitor(sandbox, out, out / _PAGE_FILES)
    try:
        _render(
            "finished.html",
            out,
            story=story,
            steps=steps,
            verdicts=sorted(verdicts, key=lambda verdict: verdict.promise.split()[0]),
            scanned_lines=files.CUSTODY,
            register=cast.REGISTER["entries"],
            recipients=RECIPIENTS,
            records=compare_records(story, exhibitor),
            letters=open_family_papers(story, "letter", exhibitor),
            report=compare_report(story, exhibitor),
            rapid_review=_open_rapid_review(exhibitor),
            pack_pdfs=_list_files(out / "panel", exhibitor, "*.pdf"),
            chronologies={
                RECIPIENTS[key]: _open_if_there(out / key / "chronology.pdf", exhibitor)
                for key in READERS
            },
            folders={
                folder: _list_files(out / folder, exhibitor)
                for folder in (SOURCES, *RECIPIENTS, "public")
            },
        )
    finally:
        sandbox.close()


def write_unfinished_page(out: Path, steps: Sequence[str], reason: str = "") -> None:
    """Write a page that says that nothing was checked, and why if the ``reason`` is known."""
    _clear(out)
    _render("unfinished.html", out, steps=steps, reason=reason)


def _clear(out: Path) -> None:
    """Remove an earlier page's pictures and sources, and put the style sheets in place."""
    for folder in (out / _PAGE_FILES, out / SOURCES):
        if folder.exists():
            shutil.rmtree(folder)
    (out / _PAGE_FILES).mkdir(parents=True)
    for style in _STYLES:
        shutil.copyfile(style, out / _PAGE_FILES / style.name)


def _open_rapid_review(exhibitor: Exhibitor) -> Exhibit | None:
    # In a pack that went by email, its name begins with the case's reference.
    path = next((exhibitor.out / "panel").glob("*rapid-review.pdf"), None)
    return exhibitor.open_copy(path) if path else None


def _open_if_there(path: Path, exhibitor: Exhibitor) -> Exhibit | None:
    return exhibitor.open_copy(path) if path.exists() else None


def _list_files(folder: Path, exhibitor: Exhibitor, pattern: str = "*") -> list[Exhibit]:
    paths = sorted(path for path in folder.rglob(pattern) if path.is_file())
    return [
        Exhibit(path.relative_to(folder).as_posix(), exhibitor.make_address(path)) for path in paths
    ]


def _render(template: str, out: Path, **values: Any) -> None:
    govuk = PrefixLoader({"govuk_frontend_jinja": PackageLoader("govuk_frontend_jinja")})
    loaders = [PackageLoader("services.commands.demo"), PackageLoader("shared.web"), govuk]
    environment = Environment(
        loader=ChoiceLoader(loaders), autoescape=True, trim_blocks=True, lstrip_blocks=True
    )
    environment.filters["things"] = format_count
    html = environment.get_template(f"demo/run/{template}").render(
        styles=[f"{_PAGE_FILES}/{style.name}" for style in _STYLES],
        sources_folder=SOURCES,
        version=__version__,
        written_at=datetime.now(UTC),
        **values,
    )
    (out / PAGE).write_text(html, encoding="utf-8")
