"""Counts what a case asks of its two readers, for docs/measurements.md.

python -m benchmarks.case_counts [FOLDER]

A folder keeps each step's data and counts, and a step that is there is not played again.
"""

import json
import shutil
import sys
import tempfile
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

from playwright.sync_api import Browser, sync_playwright

from benchmarks.case.measure import make_case, read_case, serve_folder, wait_until_idle
from benchmarks.case.papers import LOT_PAGES, Paper, make_notes
from benchmarks.case.players import Reader
from benchmarks.case.review import RECIPIENTS
from benchmarks.case.server import UNBUILT
from benchmarks.page import PROJECT, describe_run, write_figures
from benchmarks.speed.report import format_cells
from services.commands.demo.command import players
from services.redaction.domain.register.entries import Register
from tests.chromium import CHROMIUM

CASES: dict[str, Callable[[], tuple[Register, Sequence[Paper]]]] = {
    "lot": lambda: make_case(1),
    "notes": make_notes,
}
EVERYBODY = tuple(RECIPIENTS.values())
RELATIVES = tuple(one for one in EVERYBODY if one.startswith("FAMILY:"))
PROFESSIONALS = tuple(one for one in EVERYBODY if one not in RELATIVES)
EVERY_TENTH = slice(9, None, 10)
_SCREEN = {"width": 1280, "height": 1440}


@dataclass
class CaseCounts:
    """The steps of one of ``CASES``. Each plays on a copy of the data that the one before left."""

    name: str
    folder: Path
    browser: Browser

    @cached_property
    def officer(self) -> Counter[str]:
        """The redaction officer."""
        return self._play("decided", "read", "redaction-officer", Reader.decide_case)

    @cached_property
    def confirmations(self) -> Counter[str]:
        """The second reader at the table."""
        assert self.officer
        return self._play(
            "confirmed", "decided", "approver", lambda one: one.work_table("c", "rows")
        )

    @cached_property
    def everybody(self) -> Counter[str]:
        """The second reader at the documents, each of which is for everybody."""
        return self._approve("everybody", slice(None))

    @cached_property
    def tenth(self) -> Counter[str]:
        """The same, when the relatives get only every tenth document."""
        return self._approve("tenth", EVERY_TENTH)

    def _approve(self, step: str, for_relatives: slice) -> Counter[str]:
        def work(reader: Reader) -> None:
            reader.give_documents(PROFESSIONALS)
            reader.give_documents(RELATIVES, for_relatives)
            reader.pass_passages(RELATIVES, for_relatives)
            reader.approve_case()

        assert self.officer
        return self._play(step, "decided", "approver", work)

    def _play(
        self, step: str, after: str, person: str, work: Callable[[Reader], None]
    ) -> Counter[str]:
        data, before = (self.folder / f"{self.name}-{one}" for one in (step, after))
        kept = data.with_suffix(".json")
        if not kept.exists():
            if not before.exists():
                read_case(PROJECT, before, *CASES[self.name]())
            shutil.rmtree(data, ignore_errors=True)
            shutil.copytree(before, data)
            with self._sign_in(data, person) as reader:
                work(reader)
            kept.write_text(json.dumps(reader.counts), encoding="utf-8")
        return Counter(json.loads(kept.read_text(encoding="utf-8")))

    @contextmanager
    def _sign_in(self, data: Path, person: str) -> Iterator[Reader]:
        with serve_folder(PROJECT, data, UNBUILT) as settings:
            player = players(settings)[person]
            with self.browser.new_context(base_url=settings.base_url, viewport=_SCREEN) as context:
                context.set_default_timeout(300_000)
                context.add_cookies([
                    {"name": one.name, "value": one.value, "domain": one.domain, "path": one.path}
                    for one in player.browser().cookies
                ])  # fmt: skip
                yield Reader(context.new_page(), player, players(settings)["redaction-officer"])
            wait_until_idle()


def count_decisions(officer: Counter[str]) -> int:
    """The presses that decide something, in the table and on the pages."""
    return officer["rows"] + officer["decisions"]


def list_counts(counts: CaseCounts) -> dict[str, int]:
    """Each count of a case, by its words in the table."""
    found = {
        "the officer's decisions": count_decisions(counts.officer),
        "the second reader's confirmations": counts.confirmations["rows"],
        "pages that the officer is shown": counts.officer["pages shown"],
        "pages that the second reader is shown": counts.everybody["pages shown"],
    }
    for share, reader in (("a tenth", counts.tenth), ("every file", counts.everybody)):
        found[f"relatives get {share}: passages to choose"] = reader["passages"]
        found[f"relatives get {share}: the second reader's questions"] = reader["questions"]
    return found


def format_cases(lot: dict[str, int], notes: dict[str, int], files: int) -> str:
    """One table with the counts of both cases, in all and for each page or file."""
    cells = [("what", "large case", "for each page", "notes", "for each file")]
    for what, in_lot in lot.items():
        in_notes = notes[what]
        each_page, each_file = in_lot / LOT_PAGES, in_notes / files
        cells.append((what, f"{in_lot:,}", f"{each_page:.2f}", f"{in_notes:,}", f"{each_file:.2f}"))
    return format_cells(cells)


def main() -> int:
    """Plays what the folder lacks, and writes the figures."""
    if not CHROMIUM:
        sys.exit("Decisions and questions cannot be counted: Chromium is not installed.")
    with tempfile.TemporaryDirectory() as fresh, sync_playwright() as playwright:
        folder = Path(sys.argv[1] if sys.argv[1:] else fresh).resolve()
        folder.mkdir(parents=True, exist_ok=True)
        browser = playwright.chromium.launch(
            executable_path=CHROMIUM, args=["--no-sandbox", "--disable-gpu"]
        )
        lot = list_counts(CaseCounts("lot", folder, browser))
        notes = list_counts(CaseCounts("notes", folder, browser))
    lines = format_cases(lot, notes, files=len(make_notes()[1]))
    print(lines)
    write_figures("case_counts", describe_run("case_counts"), lines)
    return 0


if __name__ == "__main__":
    sys.exit(main())
