"""The case on one tree of source, with what it cost; and the floor, the libraries alone."""

import os
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import asdict, replace
from functools import partial
from itertools import pairwise
from pathlib import Path

from benchmarks.case import server
from benchmarks.case.papers import Family, Paper, make_lot, make_scan, make_text_lot
from benchmarks.case.review import RECIPIENTS, Review
from benchmarks.speed.cost import list_descendants, spent
from benchmarks.speed.release import choose_model, choose_rules_alone
from services.commands.demo.command import wait_until_up
from services.commands.demo.free_port import free_port
from services.redaction.domain.register.entries import Register
from shared.settings import Settings, load_settings

WAIT = "wait for "
"""Stands before a route in the name of its longest wait."""
_SAMPLE_SECONDS = 1.0
_IDLE_SECONDS, _IDLE_SHARE = 4.0, 0.1


def make_case(
    lots: int, *, as_text: bool = False, faxes: bool = False
) -> tuple[Register, list[Paper]]:
    """The register and the files of a case of so many lots."""
    family, make = Family(), make_text_lot if as_text else partial(make_lot, faxes=faxes)
    return family.register, [paper for lot in range(lots) for paper in make(family, lot)]


def measure_case(
    tree: Path, data: Path, register: Register, papers: Sequence[Paper]
) -> dict[str, float]:
    """Play the case in the new folder ``data``, on the source in ``tree`` with its name model.

    CPU and memory are of all its processes. CPU ``after`` submission counts until all is idle.
    """
    data.mkdir(parents=True, mode=0o700)
    with serve_folder(tree, data, model=True) as settings:
        review = _open_review(settings, register)
        with _watch_memory() as held:
            before = _count_served()
            documents = review.submit(papers)
            submitted = _count_served()
            review.deliver(documents)
            wait_until_idle()
            end = _count_served()
    cost = {"cpu": end - before, "after": end - submitted, "peak": max(held)}
    waits = {f"{WAIT}{route}": seconds for route, seconds in review.slowest.items()}
    return {**asdict(review.counts), **cost, **waits, "slowest": max(waits.values())}


def measure_scan(tree: Path, pages: int) -> dict[str, float]:
    """CPU seconds a page of one scan, step by step, and the peak of memory.

    A scan of one page goes first, unmeasured.
    """
    family = Family()
    papers, (first, *further) = [make_scan(family, size) for size in (1, pages)], RECIPIENTS
    with _serve(tree) as settings:
        review = _open_review(settings, family.register)
        review.share(review.prepare(papers[0], 0), [first])
        with _watch_memory(files=True) as held:
            marks = [_count_served()]
            document = review.prepare(papers[1], 1)
            for keys in ([first], further):
                marks.append(_count_served())
                review.share(document, keys)
            marks.append(_count_served())
    read, one, rest = ((after - before) / pages for before, after in pairwise(marks))
    each = rest / len(further)
    return {"read": read, "first": one, "each": each, "five": read + one + rest, "peak": max(held)}


def measure_sharing(tree: Path, register: Register, papers: Sequence[Paper]) -> dict[str, float]:
    """CPU seconds until some files are submitted, and from then until five recipients have them.

    The first file goes through beforehand, unmeasured.
    """
    first, *measured = papers
    with _serve(tree, model=True) as settings:
        review = _open_review(settings, register)
        review.share(review.prepare(first, 0), tuple(RECIPIENTS))
        wait_until_idle()
        began = _count_served()
        documents = [review.prepare(paper, number) for number, paper in enumerate(measured, 1)]
        wait_until_idle()
        submitted = _count_served()
        review.release(documents, tuple(RECIPIENTS))
        wait_until_idle()
        end = _count_served()
    return {"before": submitted - began, "after": end - submitted, "cpu": end - began}


def measure_change(tree: Path, pages: int) -> dict[str, float]:
    """Seconds and CPU seconds until five recipients have a scan, and again after one more box.

    The ``first`` time is counted from the submission, and ``read`` is all before it.
    """
    family, found = Family(), {}
    with _serve(tree) as settings:
        review = _open_review(settings, family.register)
        review.share(review.prepare(make_scan(family, 1), 0), tuple(RECIPIENTS))
        paper = make_scan(family, pages)

        @contextmanager
        def measure(step: str) -> Iterator[None]:
            wait_until_idle()
            began, before = time.monotonic(), _count_served()
            yield
            found[step], found[f"{step} cpu"] = time.monotonic() - began, _count_served() - before

        with measure("read"):
            document = review.prepare(paper, 1)
        with measure("first"):
            review.share(document, tuple(RECIPIENTS))
        with measure("again"):
            review.change_decision(document, pages // 2 + 1)
            review.share(document, tuple(RECIPIENTS))
    return found


def read_case(tree: Path, data: Path, register: Register, papers: Sequence[Paper]) -> None:
    """Make ``data`` a data folder in which the papers are read and nothing is decided."""
    with serve_folder(tree, data) as settings:
        _open_review(settings, register).read(papers)
        wait_until_idle()


def _open_review(settings: Settings, register: Register) -> Review:
    """Open a case that counts days, whatever a tree's default, so each does the same work."""
    return Review.open(settings, register, counts_days=True)


def wait_until_idle() -> None:
    """Return once all that this process started has next to nothing to do."""
    before = -1.0
    while (now := _count_served()) - before > _IDLE_SHARE * _IDLE_SECONDS:
        before = now
        time.sleep(_IDLE_SECONDS)


def make_environment(tree: Path, data: Path, *, model: bool = False) -> dict[str, str]:
    """Return the variables for the source in ``tree``, without this shell's own settings."""
    return {
        **{name: value for name, value in os.environ.items() if "LOCKGATE_" not in name},
        "LOCKGATE_DATA_DIR": str(data),
        "PYTHONPATH": str(tree),
        **(choose_model(tree) if model else choose_rules_alone(tree)),
    }


@contextmanager
def serve_folder(
    tree: Path, data: Path, *arguments: str, model: bool = False
) -> Iterator[Settings]:
    """Run the source in ``tree`` on a data folder; ``arguments`` are those of ``server``.

    Without ``model``, names are found by the rules alone.
    """
    port = free_port()
    settings = replace(load_settings(), data_dir=data, base_url=f"http://127.0.0.1:{port}")
    environment = make_environment(tree, data, model=model) | {"LOCKGATE_PORT": str(port)}
    command = [sys.executable, "-P", server.__file__, *arguments]
    process = subprocess.Popen(command, cwd=tree, env=environment, stdin=subprocess.DEVNULL)
    try:
        wait_until_up(settings, process)
        yield settings
    finally:
        process.terminate()
        process.wait()


@contextmanager
def _serve(tree: Path, *, model: bool = False) -> Iterator[Settings]:
    with (
        tempfile.TemporaryDirectory(prefix="lockgate-case-") as folder,
        serve_folder(tree, Path(folder), model=model) as settings,
    ):
        yield settings


def _count_served() -> float:
    """CPU seconds of all that this process started, without its own."""
    return spent() - time.process_time()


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
