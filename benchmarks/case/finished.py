"""Times the pages and commands that list, search or build, on the data folder of a finished case.

python -m benchmarks.case.finished FOLDER

Lockgate is started anew on the folder, so nothing here counts in the figures of the play. What
fails is reported and left out, and the rest is still timed.
"""

import re
import statistics
import subprocess
import sys
import tempfile
import time
import traceback
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

from benchmarks.case.measure import make_environment, serve_folder, wait_until_idle
from benchmarks.page import PROJECT
from benchmarks.speed.report import format_cells
from services.commands.demo.command import players
from services.commands.demo.stories.client import Player, StoryError

_OFFICER = "redaction-officer"
_PAGES = {
    "Today": ("manager", "/today"),
    "the case's page": ("manager", "/cases/{case}"),
    "the case's folder": ("manager", "/cases/{case}/folder"),
    "the case's timeline": ("manager", "/cases/{case}/timeline"),
    "the whole record as a PDF": ("manager", "/cases/{case}/whole-record.pdf"),
    "an agency's request": ("police-officer", "/requests/{request}"),
    "the redaction queue": (_OFFICER, "/redaction/"),
    "the board": (_OFFICER, "/redaction/cases/{case}/board"),
    "people, places and numbers": (_OFFICER, "/redaction/cases/{case}/people"),
    "a document's workbench": (_OFFICER, "/redaction/api/v1/documents/{document}/workbench"),
    "a document's approval": ("approver", "/redaction/documents/{document}/approval"),
    "a document's copies": ("approver", "/redaction/documents/{document}/copies"),
    "the manager's list of documents": ("manager", "/redaction/cases/{case}/papers"),
    "one person's access": ("manager", "/library/releases/{release}"),
    "the chronology": ("reviewer", "/redaction/cases/{case}/chronology"),
    "the reader's contents": ("reviewer", "/library/bundles/{release}"),
    "a document in the reader": ("reviewer", "/library/bundles/{release}/read/{item}"),
    "the reader's search": ("reviewer", "/library/bundles/{release}/search?words=school"),
    "the key to the labels": ("reviewer", "/library/bundles/{release}/labels"),
    "the bundle as a ZIP": ("reviewer", "/library/bundles/{release}/all"),
    "the bundle as one PDF": ("reviewer", "/library/bundles/{release}/all.pdf"),
    "the log": ("auditor", "/library/log"),
    "who opened a document": ("manager", "/library/cases/{case}/seen?document={document}"),
}
"""By its name in the table, who opens each page and where it is."""
_COMMANDS = {
    "`lockgate backup make`": ("backup", "make", "{out}"),
    "`lockgate fsck --deep`": ("fsck", "--deep", "--running"),  # an email may be on its way
    "`lockgate export`": ("export", "--out", "{out}"),
}
_TRIES = 3
_SLOW_SECONDS = 10  # a page that takes so long is opened only once
_PAGE_PATIENCE, _COMMAND_PATIENCE = 120, 600

Seconds = dict[str, float]


def time_finished_case(data: Path) -> Seconds:
    """Return the seconds that each page and command took, by name. Never raises."""
    seconds: Seconds = {}
    with _report_failure("the pages"), serve_folder(PROJECT, data, model=True) as settings:
        people = players(settings)
        wait_until_idle()
        with _report_failure("the agreement to an export"):
            _agree_to_export(people["manager"], people["la-partner"])
        ids = _find_ids(people)
        for name, (person, path) in _PAGES.items():
            with _report_failure(name):
                seconds[name] = _time_page(people[person], path.format_map(ids))
    for name, arguments in _COMMANDS.items():
        with _report_failure(name):
            seconds[name] = _time_command(data, arguments)
    return seconds


def format_seconds(cases: Mapping[str, Seconds]) -> str:
    """Return a table with a column for each case, and of two cases also their ratio."""
    rows = [("what", *cases, *["ratio"] * (len(cases) > 1))]
    for name in (*_PAGES, *_COMMANDS):
        times = [seconds.get(name) for seconds in cases.values()]
        cells = [f"{taken * 1000:,.0f} ms" if taken else "failed" for taken in times]
        if len(times) > 1:
            small, large = times
            cells.append(f"{large / small:.1f}" if small and large else "")
        rows.append((name, *cells))
    return format_cells(rows)


@contextmanager
def _report_failure(name: str) -> Iterator[None]:
    try:
        yield
    except Exception:  # noqa: BLE001 - a play of half an hour must not be lost for one page
        print(f"Not timed: {name}\n{traceback.format_exc()}", file=sys.stderr)


def _find_ids(people: Mapping[str, Player]) -> dict[str, str]:
    """Return what the paths name. The document is the first to arrive, the same in each case."""
    release = people["reviewer"].api("GET", "/library/api/v1/releases")[0]
    case = people["manager"].api("GET", "/api/v1/board")[0]["case"]["id"]
    request = people["police-officer"].api("GET", "/api/v1/requests")[0]["id"]
    document = people["police-officer"].api("GET", f"/api/v1/requests/{request}/documents")[0]["id"]
    item = next(item["id"] for item in release["items"] if item["document"] == document)
    return {
        "case": case,
        "request": request,
        "document": document,
        "release": release["id"],
        "item": item,
    }


def _agree_to_export(proposer: Player, confirmer: Player) -> None:
    place = "/library/export"
    proposer.submit(place, place, step="propose")
    page = confirmer.open_page(place)
    (export,) = re.findall(r'name="export" value="([^"]+)"', page)
    confirmer.send_form(page, place, {"step": "confirm", "export": export})


def _time_page(player: Player, path: str) -> float:
    """Return the median of some tries, since the first also compiles the page's template."""
    times: list[float] = []
    while len(times) < _TRIES and max(times, default=0) < _SLOW_SECONDS:
        browser, began = player.browser(), time.monotonic()
        # A redirect may lead to the sign-in page, which is not what was to be timed.
        answer = browser.get(player.base + path, timeout=_PAGE_PATIENCE, allow_redirects=False)
        times.append(time.monotonic() - began)
        if answer.is_redirect or not answer.ok:
            raise StoryError(f"GET {path}: {answer.status_code}")
    return statistics.median(times)


def _time_command(data: Path, arguments: tuple[str, ...]) -> float:
    with tempfile.TemporaryDirectory(prefix="lockgate-case-") as out:
        command = [sys.executable, "-m", "services.cli", *(a.format(out=out) for a in arguments)]
        began = time.monotonic()
        subprocess.run(
            command,
            cwd=PROJECT,
            env=make_environment(PROJECT, data),
            stdin=subprocess.DEVNULL,
            stdout=subprocess.DEVNULL,
            timeout=_COMMAND_PATIENCE,
            check=True,
        )
        return time.monotonic() - began


if __name__ == "__main__":
    print(format_seconds({"time": time_finished_case(Path(sys.argv[1]).resolve())}))
