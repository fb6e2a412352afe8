"""The workbench in a browser, on a long PDF beside a short one.

python -m benchmarks.workbench [--quick]
"""

import argparse
import json
import os
import re
import secrets
import statistics
import sys
import tempfile
import time
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from playwright.sync_api import Page, sync_playwright

from benchmarks.page import describe_run
from benchmarks.speed import files, material
from benchmarks.speed.report import Row, table
from services.commands.demo.command import wait_until_up
from services.commands.demo.stories import cast
from services.commands.demo.stories.client import Player, wait_for
from services.commands.demo.stories.story import Story
from services.redaction.domain.register.entries import dump_register
from tests.chromium import CHROMIUM
from tests.installations import Lockgate, fresh_settings

SHORT = 9
_DECISIONS = 20
_PAGES_DRAWN = 30
_DOCUMENT = 20
_SECRETS = (
    "He told his teacher that when the shouting starts he hides in the airing cupboard",
    "A neighbour said that the children are left alone while she works at the chip shop",
    "According to the older boy there is often no food, so he eats at the breakfast club",
)
_FIRST_PAGE = """() => {
    const picture = document.querySelector('.workbench-page[data-shown] img');
    return picture?.complete && picture.naturalWidth > 0 && performance.now();
}"""
_MARKED = "() => document.querySelector('[data-mark]') && performance.now()"
_TIME_KEYS = """() => {
    window.painted = [];
    addEventListener('keydown', event => event.key === 't' && requestAnimationFrame(
        () => setTimeout(() => painted.push(performance.now() - event.timeStamp))), true);
}"""
_TEXT = """\
## Workbench

{run} Load average {load:.1f} at the end.

Chromium works on two PDFs against `lockgate run` on the same machine. Times are by the clock.

{table}

The long PDF is in no cache. Decisions are medians of {decisions}: *shown* runs from the key to the
next frame, and *answered* is the request that stores it. Memory is the web process's peak, with
{drawn} more pages drawn. The last two rows are the slowest of three, until the places are listed,
in PDFs of 20 pages of which every tenth holds the words.
"""


@dataclass(frozen=True, slots=True)
class Times:
    """Seconds on one document, and how many marks it has."""

    marks: int
    first_page: float
    marked: float
    shown: float
    answered: float
    everything: float
    search: float


def prepare(lockgate: Lockgate, pdfs: list[bytes]) -> list[str]:
    """A case with a register and these PDFs, read; returns the documents."""
    story = Story(lockgate.players(), lambda _: None)
    for step in (story.open_case, story.invite, story.fill_register, story.ask_agencies):
        step()
    officer = story.players["redaction-officer"]
    entries = json.loads(dump_register(material.register(60)))["entries"]
    register = {**cast.REGISTER, "entries": [*cast.REGISTER["entries"], *entries]}
    body = {"base_version": 1, "register": {**register, "case": story.case}}
    officer.api("PUT", f"/redaction/api/v1/cases/{story.case}/register", json=body)
    send = story._send  # noqa: SLF001 - the story's own way to upload
    documents = [send("police", f"{number}.pdf", pdf) for number, pdf in enumerate(pdfs)]

    def read() -> bool:
        found = officer.api("GET", f"/redaction/api/v1/cases/{story.case}/documents")
        return [one["state"] for one in found] == ["proposed"] * len(pdfs)

    wait_for("the documents to be read", read)
    return documents


def work(page: Page, officer: Player, document: str) -> Times:
    """Open a document, decide by key and by request, page through it and search it."""
    first_page = _opened(page, document)
    marked = page.wait_for_function(_MARKED, polling=20).json_value() / 1000
    page.evaluate(_TIME_KEYS)
    for _ in range(_DECISIONS):
        for _ in range(_DECISIONS):  # Next also leads through screens on which nothing is open
            page.keyboard.press("n")
            page.wait_for_timeout(500)
            if page.locator("#workbench-card [data-state=open]").count():
                break
        page.keyboard.press("t")
        page.wait_for_selector('#workbench[data-unsaved="0"]', state="attached")
    page.wait_for_function(f"() => painted.length === {_DECISIONS}")
    shown = statistics.median(page.evaluate("painted")) / 1000
    page.goto("about:blank")
    place = f"/redaction/api/v1/documents/{document}"
    view = officer.api("GET", f"{place}/workbench")
    if sum(mark["mine"] for mark in view["marks"]) < _DECISIONS:
        raise RuntimeError("the keys decided too little")
    marks = iter(view["marks"])

    def decide() -> None:
        mark = next(marks)
        change = {"op": "decide", "marks": {mark["id"]: mark["state"]}, "state": "rejected"}
        body = {"changes": [{"key": secrets.token_hex(16), **change}], "workbench": False}
        if officer.api("POST", f"{place}/changes", json=body)["results"][0]["changed"] != 1:
            raise RuntimeError("a decision changed nothing")

    [item] = view["items"]
    for one in item["pages"][-_PAGES_DRAWN:]:
        drawn = officer.api("GET", f"{place}/items/{item['id']}/pages/{one['number']}")
        officer.call("GET", drawn["picture"])
    return Times(
        marks=len(view["marks"]),
        first_page=first_page,
        marked=marked,
        shown=shown,
        answered=_median(decide, _DECISIONS),
        everything=_median(lambda: officer.call("GET", f"{place}/workbench"), 5),
        search=_median(lambda: officer.call("GET", f"{place}/search?words=the+family"), 5),
    )


def _opened(page: Page, document: str) -> float:
    page.goto(f"/redaction/documents/{document}", wait_until="commit")
    return float(page.wait_for_function(_FIRST_PAGE, polling=20).json_value()) / 1000


def _median(do: Callable[[], object], runs: int) -> float:
    taken = []
    for _ in range(runs):
        began = time.perf_counter()
        do()
        taken.append(time.perf_counter() - began)
    return statistics.median(taken)


def _megabytes(pid: int, name: str) -> float:
    found = re.search(rf"{name}:\s+(\d+) kB", Path(f"/proc/{pid}/status").read_text())
    assert found is not None
    return int(found[1]) * 1024 / 1e6


def measure(lockgate: Lockgate, pages: int) -> list[Row]:
    """The table for a PDF of so many pages."""
    short, long = prepare(lockgate, [files.pdf(SHORT), files.pdf(pages)])
    lockgate.stop()
    lockgate.restart()
    wait_until_up(lockgate.settings, lockgate.process)
    officer, base = lockgate.players()["redaction-officer"], lockgate.settings.base_url
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(
            executable_path=CHROMIUM, args=["--no-sandbox", "--disable-gpu"]
        )
        page = browser.new_page(base_url=base, viewport={"width": 1280, "height": 800})
        for cookie in officer.browser().cookies:
            page.context.add_cookies([{"name": cookie.name, "value": cookie.value, "url": base}])
        idle = _megabytes(lockgate.process.pid, "VmRSS")
        _opened(page, short)
        little, much = work(page, officer, short), work(page, officer, long)
        browser.close()
    above = _megabytes(lockgate.process.pid, "VmHWM") - idle
    return [
        Row(f"marks on {pages} pages", f"{much.marks:,}", f"{SHORT} pages: {little.marks:,}"),
        *(
            _row(what, getattr(much, name), getattr(little, name))
            for name, what in (
                ("first_page", "first page visible"),
                ("marked", "its marks visible"),
                ("shown", "a decision shown"),
                ("answered", "a decision answered"),
                ("everything", "all marks and groups fetched again"),
                ("search", "search"),
            )
        ),
        Row("memory above idle", f"{above:.0f} MB", f"idle: {idle:.0f}", ""),
    ]


def measure_secrets(lockgate: Lockgate, count: int) -> list[Row]:
    """How long a new secret takes to show its places, in a case of ``count`` documents."""
    pdfs = [files.pdf(_DOCUMENT, seed, () if seed % 10 else _SECRETS) for seed in range(count)]
    place = f"/redaction/api/v1/documents/{prepare(lockgate, pdfs)[0]}"
    officer = lockgate.players()["redaction-officer"]
    officer.api("GET", f"{place}/workbench")

    def time_secret(words: str, **change: object) -> float:
        hit = officer.api("POST", f"{place}/search", json={"words": words})["hits"][0]
        change |= {"key": secrets.token_hex(16), **{k: hit[k] for k in ("item", "start", "end")}}
        began = time.perf_counter()
        reach = officer.api("POST", f"{place}/changes", json={"changes": [change]})["results"][0]
        found = officer.api("POST", f"{place}/places", json={"secrets": reach["reach"]["secrets"]})
        if len(found["places"]) < count // 10:
            raise RuntimeError("a place was missed")
        return time.perf_counter() - began

    search = _median(lambda: officer.api("POST", f"{place}/case-search", json={"words": "zz"}), 3)
    everywhere = partial(time_secret, op="select", category="place", everywhere=True)
    withhold = partial(time_secret, op="withhold", audiences=["FAMILY"], reason="disclosure")
    taken = {
        "words taken out everywhere": [everywhere(" ".join(one.split()[-2:])) for one in _SECRETS],
        "a passage withheld": [withhold(one) for one in _SECRETS],
    }
    return [
        Row(
            f"{what}, {count * _DOCUMENT:,} pages", f"{max(times) * 1000:,.0f} ms",
            f"plain search: {search * 1000:,.0f}", f"{max(times) / search:.2f}",
        )
        for what, times in taken.items()
    ]  # fmt: skip


def _row(what: str, long: float, short: float) -> Row:
    other = f"{SHORT} pages: {short * 1000:,.0f}"
    return Row(what, f"{long * 1000:,.0f} ms", other, f"{long / short:.2f}")


def main() -> int:
    """Measure, and print the figures with their method."""
    parser = argparse.ArgumentParser(description="The workbench's speed and memory.")
    parser.add_argument("--quick", action="store_true", help="a tenth of the pages")
    options = parser.parse_args()
    rows = []
    for run, size in ((measure, 300), (measure_secrets, 100)):
        with tempfile.TemporaryDirectory() as folder:
            lockgate = Lockgate(fresh_settings(Path(folder) / "data"))
            try:
                rows += run(lockgate, size // 10 if options.quick else size)
            finally:
                lockgate.stop()
    lines = table(rows)
    text = _TEXT.format(
        run=describe_run("workbench", quick=options.quick),
        load=os.getloadavg()[0], table=lines, decisions=_DECISIONS, drawn=_PAGES_DRAWN,
    )  # fmt: skip
    print(text)
    return 0


if __name__ == "__main__":
    sys.exit(main())
