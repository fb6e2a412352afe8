"""The case on one tree of source, with what it cost; and the floor, the libraries alone."""

from __future__ import annotations

import os
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from dataclasses import asdict, replace
from itertools import pairwise
from pathlib import Path

import pypdfium2

from benchmarks.case import server
from benchmarks.case.papers import SCAN_DPI, Family, Paper, make_lot, make_scan, make_text_lot
from benchmarks.case.review import RECIPIENTS, Review
from benchmarks.speed.cost import list_descendants, spent
from benchmarks.speed.limits import draw_grey_pages, run_tesseract
from benchmarks.speed.release import choose_rules_alone
from services.commands.demo.command import wait_until_up
from services.commands.demo.free_port import free_port
from services.redaction.domain.register import Register
from shared.cores import count_cores
from shared.settings import Settings, load_settings

_SAMPLE_SECONDS = 1.0
_IDLE_SECONDS, _IDLE_SHARE = 4.0, 0.1


def make_case(lots: int, *, as_text: bool = False) -> tuple[Register, list[Paper]]:
    """The register and the files of a case of so many lots."""
    family, make = Family(), make_text_lot if as_text else make_lot
    return family.register, [paper for lot in range(lots) for paper in make(family, lot)]


def measure_case(tree: Path, register: Register, papers: Sequence[Paper]) -> dict[str, float]:
    """Play the case on the source in ``tree``. CPU and memory are of all its processes."""
    with _serve(tree) as settings:
        review = Review.open(settings, register)
        with _watch_memory() as held:
            before = spent() - time.process_time()
            counts = review.play(papers)
            cpu = spent() - time.process_time() - before
    return {**asdict(counts), "cpu": cpu, "peak": max(held)}


def measure_scan(tree: Path, pages: int) -> dict[str, float]:
    """CPU seconds a page of one scan, step by step, and the peak of memory.

    A scan of one page goes first, unmeasured.
    """
    family = Family()
    papers, (first, *further) = [make_scan(family, size) for size in (1, pages)], RECIPIENTS
    with _serve(tree) as settings:
        review = Review.open(settings, family.register)
        review.share(review.prepare(papers[0], 0), [first])
        with _watch_memory(files=True) as held:
            marks = [spent() - time.process_time()]
            document = review.prepare(papers[1], 1)
            for keys in ([first], further):
                marks.append(spent() - time.process_time())
                review.share(document, keys)
            marks.append(spent() - time.process_time())
    read, one, rest = ((after - before) / pages for before, after in pairwise(marks))
    each = rest / len(further)
    return {"read": read, "first": one, "each": each, "five": read + one + rest, "peak": max(held)}


def measure_floor(papers: Sequence[Paper]) -> dict[str, float]:
    """Tesseract on the scans' own pixels, on all cores, and pdfium's text of all other pages."""
    pictures = [
        picture for one in papers if one.scanned for picture in draw_grey_pages(one.pdf, SCAN_DPI)
    ]
    began, before = time.monotonic(), spent()
    with ThreadPoolExecutor(count_cores()) as pool:
        list(pool.map(lambda picture: run_tesseract(picture, SCAN_DPI), pictures))
    for paper in papers:
        for page in () if paper.scanned else pypdfium2.PdfDocument(paper.pdf):
            page.get_textpage().get_text_bounded()
    return {"whole": time.monotonic() - began, "cpu": spent() - before}


def read_case(tree: Path, data: Path, register: Register, papers: Sequence[Paper]) -> None:
    """Make ``data`` a data folder in which the papers are read and nothing is decided."""
    with serve_folder(tree, data) as settings:
        Review.open(settings, register).read(papers)
        wait_until_idle()


def wait_until_idle() -> None:
    """Return once this process and all that it started have next to nothing to do."""
    before = -1.0
    while (now := spent()) - before > _IDLE_SHARE * _IDLE_SECONDS:
        before = now
        time.sleep(_IDLE_SECONDS)


@contextmanager
def serve_folder(tree: Path, data: Path, *arguments: str) -> Iterator[Settings]:
    """Run the source in ``tree`` on a data folder; ``arguments`` are those of ``server``."""
    port = free_port()
    settings = replace(load_settings(), data_dir=data, base_url=f"http://127.0.0.1:{port}")
    environment = {
        **{name: value for name, value in os.environ.items() if "LOCKGATE_" not in name},
        "LOCKGATE_DATA_DIR": str(data),
        "LOCKGATE_PORT": str(port),
        "PYTHONPATH": str(tree),
        **choose_rules_alone(tree),
    }
    command = [sys.executable, "-P", server.__file__, *arguments]
    process = subprocess.Popen(command, cwd=tree, env=environment, stdin=subprocess.DEVNULL)
    try:
        wait_until_up(settings, process)
        yield settings
    finally:
        process.terminate()
        process.wait()


@contextmanager
def _serve(tree: Path) -> Iterator[Settings]:
    with (
        tempfile.TemporaryDirectory(prefix="lockgate-case-") as folder,
        serve_folder(tree, Path(folder)) as settings,
    ):
        yield settings


@contextmanager
def _watch_memory(*, files: bool = False) -> Iterator[list[float]]:
    """Bytes that all descendants hold together, each second; a shared page counts once."""
    held, stop = [0.0], threading.Event()

    def sample() -> None:
        while not stop.wait(_SAMPLE_SECONDS):
            pids = [pid for pid, _ in list_descendants()]
            more = _measure_files_in_memory(pids) if files else 0
            held.append(sum(map(_read_proportional_size, pids)) + more)

    watcher = threading.Thread(target=sample)
    watcher.start()
    try:
        yield held
    finally:
        stop.set()
        watcher.join()


def _measure_files_in_memory(pids: Sequence[str]) -> float:
    """The bytes of the anonymous files that the processes hold; no set size has them all."""
    sizes = {}
    for pid in pids:
        with suppress(OSError):  # it has just ended, or is confined
            for handle in Path(f"/proc/{pid}/fd").iterdir():
                with suppress(OSError):
                    if handle.readlink().name.startswith("memfd:"):
                        sizes[handle.stat().st_ino] = handle.stat().st_size
    return sum(sizes.values())


def _read_proportional_size(pid: str) -> float:
    with suppress(ProcessLookupError, FileNotFoundError):  # it has just ended
        for line in Path(f"/proc/{pid}/smaps_rollup").read_text(encoding="ascii").splitlines():
            if line.startswith("Pss:"):
                return float(line.split()[1]) * 1024
    return 0.0
