"""Counts what a case asks of its two readers, beside release 0.3.0, for docs/benchmarks.md.

python -m benchmarks.case_counts [FOLDER]

A folder keeps each step's data and counts, and a step that is there is not played again.
"""

from __future__ import annotations

import json
import shutil
import sys
import tempfile
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import TypeVar

from playwright.sync_api import Browser, sync_playwright

from benchmarks.case.measure import make_case, read_case, serve_folder, wait_until_idle
from benchmarks.case.papers import Paper, make_notes
from benchmarks.case.players import Reader, Release, Today
from benchmarks.case.review import RECIPIENTS
from benchmarks.case.server import UNBUILT
from benchmarks.page import PAGE, PROJECT, describe_machine, name_commit, write_section
from benchmarks.speed import release
from benchmarks.speed.report import Row, format_cells
from services.commands.demo.command import players
from services.redaction.domain.register import Register
from tests.chromium import CHROMIUM

COMMIT, NAME = "c3768a0e", "0.3.0"
CASES: dict[str, Callable[[], tuple[Register, Sequence[Paper]]]] = {
    "lot": lambda: make_case(1),
    "notes": make_notes,
}
EVERYBODY = tuple(RECIPIENTS.values())
RELATIVES = tuple(one for one in EVERYBODY if one.startswith("FAMILY:"))
PROFESSIONALS = tuple(one for one in EVERYBODY if one not in RELATIVES)
EVERY_TENTH = slice(9, None, 10)
_SCREEN = {"width": 1280, "height": 1440}
_MOVES = (("pages shown", "pages shown"), ("presses of Next", "next"), ("page loads", "page loads"))
_TEXT = """\
## Decisions and questions

Counted by `python -m benchmarks.case_counts` on commit {commit}: {machine}.

An officer and a second reader work a case for five recipients in Chromium, at 1,280 by 1,440
pixels, without the name model. They take out all that is proposed, and give each question its first
answer.
Nobody uses **Redact clear matches**, which decides marks unseen. On 0.3.0 the officer uses
**Take out everywhere**, or **Take out all** where that takes other words too, and every document is
for everybody.

The *lot* is 200 pages of `benchmarks/case` in 28 files.
"A tenth" is every tenth file: here only 4 pages.
The *notes* are 44 short, model-written Word files about one family, from `benchmarks/uk_cases`.
Choosing a relative's passages is not counted: a program chooses them all beforehand.

{table}
"""
_R = TypeVar("_R", bound=Reader)


@dataclass
class CaseCounts:
    """The steps of one of ``CASES``. Each plays on a copy of the data that the one before left."""

    name: str
    folder: Path
    browser: Browser

    @cached_property
    def officer(self) -> Counter[str]:
        """Today's officer."""
        return self._play("decided", "read", Today, "redaction-officer", Today.decide_case)

    @cached_property
    def confirmations(self) -> Counter[str]:
        """Today's second reader at the table."""
        assert self.officer
        return self._play(
            "confirmed", "decided", Today, "approver", lambda one: one.work_table("c", "rows")
        )

    @cached_property
    def everybody(self) -> Counter[str]:
        """Today's second reader at the documents, each of which is for everybody."""
        return self._approve("everybody", slice(None))

    @cached_property
    def tenth(self) -> Counter[str]:
        """The same, when the relatives get only every tenth document."""
        return self._approve("tenth", EVERY_TENTH)

    @cached_property
    def old_officer(self) -> Counter[str]:
        """The release's officer."""
        return self._play(
            "old-decided", "old-read", Release, "redaction-officer", Release.decide_case
        )

    @cached_property
    def old_everybody(self) -> Counter[str]:
        """The release's second reader."""
        assert self.old_officer
        return self._play(
            "old-everybody", "old-decided", Release, "approver",
            lambda one: one.approve_case(EVERYBODY),
        )  # fmt: skip

    def _approve(self, step: str, for_relatives: slice) -> Counter[str]:
        def work(reader: Today) -> None:
            reader.give_documents(PROFESSIONALS)
            reader.give_documents(RELATIVES, for_relatives)
            reader.pass_passages(RELATIVES, for_relatives)
            reader.approve_case()

        assert self.officer
        return self._play(step, "decided", Today, "approver", work)

    def _play(
        self, step: str, after: str, kind: type[_R], person: str, work: Callable[[_R], None]
    ) -> Counter[str]:
        data, before = (self.folder / f"{self.name}-{one}" for one in (step, after))
        kept = data.with_suffix(".json")
        if not kept.exists():
            tree = Path(release.unpacked(self.folder, COMMIT)) if kind is Release else PROJECT
            if not before.exists():
                read_case(tree, before, *CASES[self.name]())
            shutil.rmtree(data, ignore_errors=True)
            shutil.copytree(before, data)
            with self._sign_in(tree, data, kind, person) as reader:
                work(reader)
            kept.write_text(json.dumps(reader.counts), encoding="utf-8")
        return Counter(json.loads(kept.read_text(encoding="utf-8")))

    @contextmanager
    def _sign_in(self, tree: Path, data: Path, kind: type[_R], person: str) -> Iterator[_R]:
        with serve_folder(tree, data, UNBUILT) as settings:
            player = players(settings)[person]
            with self.browser.new_context(base_url=settings.base_url, viewport=_SCREEN) as context:
                context.set_default_timeout(300_000)
                context.add_cookies([
                    {"name": one.name, "value": one.value, "domain": one.domain, "path": one.path}
                    for one in player.browser().cookies
                ])  # fmt: skip
                yield kind(context.new_page(), player)
            wait_until_idle()


def compare(what: str, own: int, old: int) -> Row:
    """A count beside the release's."""
    return Row(what, f"{own:,}", f"{old:,}", f"{own / old:.2f}" if old else "")


def count_decisions(officer: Counter[str]) -> int:
    """The presses that decide something, in the table and on the pages."""
    return officer["rows"] + officer["decisions"]


def list_counts(counts: CaseCounts) -> Iterator[Row]:
    """Each count of a case, for each reader."""
    own, old = counts.officer, counts.old_officer
    yield compare("officer: decisions", count_decisions(own), count_decisions(old))
    yield compare("of them doubtful", own["doubtful"], old["doubtful"])
    yield compare("marks undecided on opening a document", own["open marks"], old["open marks"])
    yield from (compare(what, own[key], old[key]) for what, key in _MOVES)
    rows, old = counts.confirmations["rows"], counts.old_everybody
    yield Row("second reader: rows to confirm", f"{rows:,}")
    for whom, own in (("all", counts.everybody), ("a tenth", counts.tenth)):
        asked = f"questions, if relatives get {whom}"
        yield compare(asked, own["questions"], old["questions"])
        yield compare("with the rows", own["questions"] + rows, old["questions"])
        yield from (compare(what, own[key], old[key]) for what, key in _MOVES)
        yield compare("documents approved", own["approved"], old["approved"])


def format_cases(lot: Iterable[Row], notes: Iterable[Row]) -> str:
    """One table with the counts of both cases side by side."""
    heads = ("what", "lot", NAME, "ratio", "notes", NAME, "ratio")
    pairs = zip(lot, notes, strict=True)
    return format_cells([heads, *((*one.cells(), *other.cells()[1:]) for one, other in pairs)])


def main() -> int:
    """Plays what the folder lacks, and writes the section."""
    if why := release.lacks(COMMIT) or ("" if CHROMIUM else "Chromium is not installed"):
        sys.exit(f"Decisions and questions cannot be counted: {why}.")
    with tempfile.TemporaryDirectory() as fresh, sync_playwright() as playwright:
        folder = Path(sys.argv[1] if sys.argv[1:] else fresh).resolve()
        folder.mkdir(parents=True, exist_ok=True)
        browser = playwright.chromium.launch(
            executable_path=CHROMIUM, args=["--no-sandbox", "--disable-gpu"]
        )
        table = format_cases(*(list_counts(CaseCounts(one, folder, browser)) for one in CASES))
    write_section(PAGE, _TEXT.format(table=table, commit=name_commit(), machine=describe_machine()))
    return 0


if __name__ == "__main__":
    sys.exit(main())
