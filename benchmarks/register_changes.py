"""What a change of the register or of a label costs, and how long another case waits for it.

python -m benchmarks.register_changes [--quick]

The real redaction and storage services run in this process, on SQLite, without the name model.
The verifier is a stand-in: it has no part in saving a register.
"""

import argparse
import gc
import logging
import statistics
import sys
import tempfile
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from functools import partial
from pathlib import Path
from random import Random
from typing import Any

import structlog

from benchmarks.page import PROJECT, describe_run
from benchmarks.speed.report import Row, format_cells, table
from services.redaction.cache import Cache
from services.redaction.domain.records import Edition, EditionState
from shared.domain.ids import new_id
from tests.security.sequences.exchange import Exchange
from tests.security.sequences.notes import Notes

_FEW, _MANY, _QUICK_MANY = 15, 150, 45
_WORDS = 450
_MOST_RATIO = 2.0
_PAUSE = 0.05  # seconds between two saves in the other case
_RECIPIENTS = ("reviewer", "partners")
_NEW_NAMES = ("Ottilie Zabrowny", "Ivo Quarrington", "Wren Ashdown", "Sunil Varga", "Ada Kirwan")
_OPENING = "Tilly Doyle was seen with her mother, Carys Pugh, on 3 March 2025."
_STRANGERS = ("Edith Crabtree", "Hilda Pickering", "Maud Ellison", "Nora Whitlock", "Iris Fenwick")


def make_case(exchange: Exchange, notes: int) -> Notes:
    """Return a case of model-written notes, each of them approved for two recipients."""
    lines = (PROJECT / "benchmarks" / "quasi_notes.txt").read_text(encoding="utf-8").splitlines()
    sentences = [line for line in lines if line and not line.startswith("#") and "[[" not in line]
    case = Notes(exchange)
    for number in range(notes):
        stranger = _STRANGERS[number % len(_STRANGERS)]
        paragraphs = [_OPENING, f"Mrs {stranger} rang from 07700 900{number:03d}."]
        for sentence in Random(number).sample(sentences, len(sentences)):
            if len(" ".join(paragraphs).split()) >= _WORDS:
                break
            paragraphs.append(sentence)
        case.upload(f"note{number}", "\n\n".join(paragraphs))
    for number in range(notes):
        case.submit(f"note{number}")
        for whom in _RECIPIENTS:
            case.approve(f"note{number}", whom)
    if count_copies(case) != notes * len(_RECIPIENTS):
        raise RuntimeError("some copies were not made")
    return case


def count_copies(case: Notes) -> int:
    """Return how many of a case's copies are open."""
    with case.exchange.units() as uow:
        return uow.count(Edition, case=case.id, state=EditionState.PROVED)


def prepare_save(case: Notes, change: Callable[[dict[str, Any]], object]) -> Callable[[], object]:
    """Return the request that saves the register with a change."""
    path = f"/cases/{case.id}/register"
    known = case.ask("officer", "GET", path)
    change(known["register"])
    sent = {"base_version": known["version"], "register": known["register"]}
    return partial(case.ask, "officer", "PUT", path, json=sent)


def add_person(name: str, register: dict[str, Any]) -> None:
    """Add somebody whom no note mentions."""
    label = f"Neighbour {len(register['entries'])}"
    register["entries"].append({"label": label, "kind": "person", "names": [name]})


def add_phone(register: dict[str, Any]) -> None:
    """Change the child's entry in a way that closes no copy."""
    register["entries"][0]["phones"] = ["07700 900999"]


def ask_for_months(register: dict[str, Any]) -> None:
    """Take the days from the reviewer, which closes all her copies."""
    register["dates"] = {"REVIEWER": "month"}


def take_label(label: str, register: dict[str, Any]) -> None:
    """Add somebody under a stranger's label, which closes the copies that name the stranger."""
    register["entries"].append({"label": label, "kind": "person", "names": ["Piers Lomax"]})


def prepare_joining(case: Notes, name: str, into: str) -> Callable[[], object]:
    """Return the request that says that two strangers are one person."""
    stranger, other = case.find_stranger(name), case.find_stranger(into)
    sent = {"change": "join", "stranger": stranger["id"], "into": other["id"]}
    return partial(case.ask, "officer", "POST", f"/cases/{case.id}/labels", json=sent)


def prepare_renaming(case: Notes, name: str) -> Callable[[], object]:
    """Return the request that gives a stranger another label in the case's table."""
    row = case.find_row(name)
    sent = {"key": new_id("key"), "op": "label", "label": "Caller 1"}
    sent |= {"row": row["id"], "version": row["version"]}
    return partial(case.ask, "officer", "POST", f"/cases/{case.id}/table/changes", json=sent)


def empty_caches() -> None:
    """Leave the service as it is after a few idle minutes."""
    for cache in gc.get_objects():
        if type(cache) is Cache:
            for key in list(cache._kept):  # noqa: SLF001 - only expiry does this in the product
                cache.forget(key)


def measure_cpu(request: Callable[[], object]) -> float:
    """Return the CPU seconds of a request."""
    gc.collect()
    before = time.process_time()
    request()
    return time.process_time() - before


def measure_adding(case: Notes) -> tuple[float, float]:
    """Return the median cost of adding a person: to a case at work, and to one that was idle."""
    at_work, after_idling = [], []
    for name in _NEW_NAMES:
        at_work.append(measure_cpu(prepare_save(case, partial(add_person, name))))
        request = prepare_save(case, partial(add_person, f"{name}-Hale"))
        empty_caches()
        after_idling.append(measure_cpu(request))
    return statistics.median(at_work), statistics.median(after_idling)


def measure_wait(other: Notes, work: Callable[[], object]) -> tuple[float, float]:
    """Return the seconds that some work takes, and those of the slowest save in another case."""

    def time_work() -> float:
        began = time.perf_counter()
        work()
        return time.perf_counter() - began

    waits = []
    with ThreadPoolExecutor(1) as pool:
        save = prepare_save(other, lambda _register: None)
        working = pool.submit(time_work)
        while True:
            began = time.perf_counter()
            save()
            waits.append(time.perf_counter() - began)
            if working.done():
                return working.result(), max(waits)
            time.sleep(_PAUSE)
            save = prepare_save(other, lambda _register: None)


def measure_waits(case: Notes, other: Notes) -> list[tuple[str, ...]]:
    """Return a row for each kind of change to a case, after one for no change at all."""
    _took, alone = measure_wait(other, partial(time.sleep, 2))
    rows: list[tuple[str, ...]] = [("nothing", "", "", f"{alone:.2f} s")]
    save = partial(prepare_save, case)
    label = case.find_row(_STRANGERS[0])["label"]
    changes = {
        "a person is added": partial(save, partial(add_person, "Nuala Treharne")),
        "a person's details change": partial(save, add_phone),
        "a new person takes a label": partial(save, partial(take_label, label)),
        "two labels are joined": partial(prepare_joining, case, _STRANGERS[1], _STRANGERS[2]),
        "a label is renamed": partial(prepare_renaming, case, _STRANGERS[3]),
        "dates become less exact": partial(save, ask_for_months),
    }
    for what, prepare in changes.items():
        request, copies = prepare(), count_copies(case)
        empty_caches()
        took, wait = measure_wait(other, request)
        rows.append((what, str(copies - count_copies(case)), f"{took:.2f} s", f"{wait:.2f} s"))
    return rows


def main() -> int:
    """Measure, and print two tables. Fail if adding a person costs too much in the large case."""
    parser = argparse.ArgumentParser(description="What a change of the register costs.")
    parser.add_argument("--quick", action="store_true", help=f"{_QUICK_MANY} notes, not {_MANY}")
    is_quick = parser.parse_args().quick
    structlog.configure(wrapper_class=structlog.make_filtering_bound_logger(logging.WARNING))
    many = _QUICK_MANY if is_quick else _MANY
    with (
        tempfile.TemporaryDirectory(prefix="lockgate-register-") as folder,
        closing(Exchange(Path(folder))) as exchange,
    ):
        other = Notes(exchange)
        small, large = make_case(exchange, _FEW), make_case(exchange, many)
        small_costs, large_costs = measure_adding(small), measure_adding(large)
        waits = measure_waits(large, other)

    rows, ratios = [], []
    states = ("in a case at work", "in a case that was idle")
    for state, small_cost, large_cost in zip(states, small_costs, large_costs, strict=True):
        ratios.append(large_cost / small_cost)
        what = f"CPU of adding a person {state}, {many} notes"
        beside = f"{_FEW} notes: {small_cost:.3f} s"
        rows.append(Row(what, f"{large_cost:.3f} s", beside, f"{ratios[-1]:.2f}"))
    heads = (f"among {many} notes", "copies closed", "its request", "slowest save in another case")
    print(
        describe_run("register_changes", quick=is_quick),
        table(rows),
        format_cells([heads, *waits]),
        sep="\n\n",
    )
    if max(ratios) > _MOST_RATIO:
        print(f"Adding a person must cost at most {_MOST_RATIO} times as much in the large case.")
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
