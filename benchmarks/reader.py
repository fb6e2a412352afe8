"""The reader on a large bundle.

python -m benchmarks.reader [--quick]
"""

import argparse
import os
import re
import statistics
import sys
import tempfile
import threading
import time
from collections.abc import Callable
from concurrent.futures import ProcessPoolExecutor
from functools import partial
from itertools import islice
from multiprocessing import get_context
from pathlib import Path
from typing import Any

import requests

from benchmarks.page import describe_run
from benchmarks.speed import material
from benchmarks.speed.report import Row, table
from benchmarks.vault.stores import room_with
from services.storage.domain.reader_records import IndexState, SearchIndex
from shared.adapters.blobs.folder import FolderBlobs
from shared.adapters.sandbox.process import ProcessSandbox
from shared.web.server.serving import make_server
from tests.builders.storage.room import Room
from tests.builders.storage.site import Site, release_of

_LINES, _LINES_TO_A_PARAGRAPH = 2400, 5
_RUNS = 5
_READER = "per-reviewer"
_SEARCHES = {
    "a word on every page": "the",
    "three words": "mother school visit",
    "a phrase": '"the family"',
    "a word on no page": "zeppelin",
}
_TEXT = """\
## Reader

{run} Load average {load:.1f} at the end.

Storage alone, on SQLite and folders, serves one text edition released as many documents.

{table}

Times are medians of {runs} HTTP requests by the clock, with logging and no cache. Memory is the
peak, indexing included, without the sandbox.
"""


def _edition() -> bytes:
    """In a process of its own, whose memory is not the server's."""
    from services.redaction.editions.typeset.text_edition import build_text_edition  # noqa: PLC0415
    from tests.builders.redaction.room import paragraphs  # noqa: PLC0415

    lines = list(islice(material.lines(), _LINES))
    starts = range(0, _LINES, _LINES_TO_A_PARAGRAPH)
    text = "\n".join(" ".join(lines[at : at + _LINES_TO_A_PARAGRAPH]) for at in starts)
    return build_text_edition(paragraphs(text), [], title="Redacted document")


def _megabytes(name: str) -> float:
    found = re.search(rf"{name}:\s+(\d+) kB", Path("/proc/self/status").read_text(encoding="utf-8"))
    assert found is not None
    return int(found[1]) * 1024 / 1e6


def _indexed(room: Room, site: Site, edition: bytes, pages: int) -> tuple[int, int]:
    """Release and index documents until there are so many pages; how many of each there are."""
    [tick] = [one for one in site.service.ticks if one.name == "storage.index"]
    indexes: list[SearchIndex] = []
    while sum(one.done for one in indexes) < pages:
        if all(one.state is IndexState.DONE for one in indexes):
            name = f"doc-{len(indexes)}"
            room.hear("edition.proved", **room.edition(f"ed-{name}", document=name, data=edition))
        tick.run()
        with room.units() as uow:
            indexes = uow.find(SearchIndex)
        if any(one.state is IndexState.FAILED for one in indexes):
            raise RuntimeError("an edition could not be indexed")
    return len(indexes), sum(one.done for one in indexes)


def _timed(what: str, ask: Callable[[], object]) -> Row:
    taken = []
    for _ in range(_RUNS):
        began = time.perf_counter()
        ask()
        taken.append(1000 * (time.perf_counter() - began))
    return Row(what, f"{statistics.median(taken):,.0f} ms", f"slowest: {max(taken):,.0f}", "")


def _requests(site: Site, base: str) -> list[Row]:
    release = release_of(site.room, _READER).id
    session = requests.Session()
    session.cookies["lockgate-access"] = site.bearer(_READER)["Authorization"].split()[1]

    def get(path: str, **query: Any) -> requests.Response:
        answer = session.get(base + path, params=query, timeout=120, allow_redirects=False)
        if answer.status_code != requests.codes.ok:
            raise RuntimeError(f"{path} answered {answer.status_code}")
        return answer

    rows, bundle, api = [], f"/bundles/{release}", f"/api/v1/releases/{release}"
    for what, words in _SEARCHES.items():
        total = get(f"{api}/search", words=words).json()["total"]
        ask = partial(get, f"{bundle}/search", words=words)
        rows.append(_timed(f"search, {what} ({total:,} found)", ask))
    document = f"{bundle}/read/{get(f'{api}/contents').json()['items'][-1]['id']}"
    return [
        *rows,
        _timed("contents", partial(get, bundle)),
        _timed("key to the labels", partial(get, f"{bundle}/labels")),
        _timed("a page", partial(get, document, page=20)),
        _timed("its picture", partial(get, f"{document}/pages/20.png")),
    ]


def measure(folder: Path, pages: int) -> list[Row]:
    """The table for a bundle of at least so many pages."""
    with ProcessPoolExecutor(1, get_context("spawn")) as other:
        edition = other.submit(_edition).result()
    room = room_with(folder, FolderBlobs(folder / "sealed", 0))
    room.grant("mem-1", _READER)
    site = Site(room, sandbox=ProcessSandbox())
    server = make_server("127.0.0.1", 0, site.app, 4)
    thread = threading.Thread(target=server.serve)
    thread.start()
    try:
        idle, began = _megabytes("VmRSS"), time.perf_counter()
        documents, pages = _indexed(room, site, edition, pages)
        indexing = time.perf_counter() - began
        rows = _requests(site, f"http://127.0.0.1:{server.bind_addr[1]}")
    finally:
        server.stop()
        thread.join()
        room.close()
    above = _megabytes("VmHWM") - idle
    return [
        Row(f"indexing {pages:,} pages in {documents} documents, once", f"{indexing:.0f} s"),
        *rows,
        Row("memory above idle", f"{above:.0f} MB", f"idle: {idle:.0f}", ""),
    ]


def main() -> int:
    """Measure, and print the figures with their method."""
    parser = argparse.ArgumentParser(description="The reader's speed and memory.")
    parser.add_argument("--quick", action="store_true", help="200 pages in place of 2,000")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        lines = table(measure(Path(folder), 200 if options.quick else 2000))
    text = _TEXT.format(
        run=describe_run("reader", quick=options.quick),
        load=os.getloadavg()[0], table=lines, runs=_RUNS,
    )  # fmt: skip
    print(text)
    return 0


if __name__ == "__main__":
    sys.exit(main())
