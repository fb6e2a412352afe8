"""Measures what one more short document costs in a small and in a large case.

python -m benchmarks.case.growth [--waiting]
"""

import argparse
import sys
import time
from collections.abc import Callable, Sequence
from itertools import product
from random import Random

from benchmarks.case.measure import _count_served, _serve, wait_until_idle
from benchmarks.case.papers import Family, Paper
from benchmarks.case.review import Review
from benchmarks.page import PROJECT, describe_run, write_figures
from benchmarks.speed.material import SEED
from benchmarks.speed.report import Row, table
from benchmarks.uk_cases.numbers import nhs, written

_EARLY, _LATE, _MEASURED, _LOT = 20, 240, 20, 5
_FEW_WAITING, _MANY_WAITING = 10, 100
_READERS = ("reviewer", "family-two")
_IDLE_SECONDS = 10
_FIRST_NAMES = (
    "Alison", "Barbara", "Colin", "Denise", "Gordon", "Helen", "Judith", "Keith", "Lorraine",
    "Malcolm", "Nigel", "Pauline", "Roger", "Sheila", "Trevor", "Valerie",
)  # fmt: skip
_SURNAME_STARTS = (
    "Ald", "Black", "Brad", "Cald", "Chad", "Dun", "Fair", "Gold", "Hather", "Kings", "Lang",
    "Mars", "Nether", "Pember", "Rad", "Stan", "Thorn", "Wads", "Whit", "Yar",
)  # fmt: skip
_SURNAME_ENDS = (
    "bourne", "bridge", "brook", "cliffe", "combe", "croft", "field", "ford", "grave", "hurst",
    "ley", "shaw", "wick", "worth",
)  # fmt: skip


def write_notes(family: Family, count: int) -> list[Paper]:
    """Return one-page notes, each with a professional and numbers that no other note has."""
    random = Random(SEED)
    surnames = [start + end for start, end in product(_SURNAME_STARTS, _SURNAME_ENDS)]
    notes = []
    for number, surname in enumerate(random.sample(surnames, count)):
        (page,) = family.write_pages(1)
        signature = (
            f"Seen by Dr {random.choice(_FIRST_NAMES)} {surname}, who can be reached on "
            f"01632 960{number:03}. Dr {surname} asked for the records under NHS number "
            f"{written(nhs(random), '### ### ####')}."
        )
        notes.append(Paper("note.txt", "\n\n".join([*page, signature]).encode(), 1, b""))
    return notes


_Step = Callable[[Review, Sequence[Paper]], object]


def _release(review: Review, papers: Sequence[Paper]) -> None:
    review.release(review.submit(papers), _READERS)


def measure_growth(sizes: Sequence[int], fill: _Step, step: _Step) -> list[float]:
    """Return the CPU seconds of ``step`` for each further note, in a case of each of two sizes.

    ``fill`` is given the notes that a case has beforehand. The two cases take turns.
    """
    family = Family()
    notes = write_notes(family, max(sizes) + _MEASURED)
    with _serve(PROJECT) as small, _serve(PROJECT) as large:
        reviews = [Review.open(settings, family.register) for settings in (small, large)]
        for review, count in zip(reviews, sizes, strict=True):
            fill(review, notes[:count])
            wait_until_idle()
        began = _count_served()
        time.sleep(_IDLE_SECONDS)
        idle, costs = (_count_served() - began) / _IDLE_SECONDS, [0.0, 0.0]
        for first in range(max(sizes), len(notes), _LOT):
            for at, review in enumerate(reviews):
                began, since = _count_served(), time.monotonic()
                step(review, notes[first : first + _LOT])
                wait_until_idle()
                costs[at] += _count_served() - began - idle * (time.monotonic() - since)
    return [cost / _MEASURED for cost in costs]


def _submit_singly(review: Review, papers: Sequence[Paper]) -> None:
    for paper in papers:
        review.submit([paper])


def _describe(what: str, costs: Sequence[float], among_few: int) -> Row:
    few, many = costs
    return Row(what, f"{many:.2f} s", f"among {among_few}: {few:.2f} s", f"{many / few:.2f}")


def main() -> int:
    """Measures, prints the table and writes the figures."""
    parser = argparse.ArgumentParser(description="One more note, in a small and a large case.")
    parser.add_argument("--waiting", action="store_true", help="only among notes that wait")
    options = parser.parse_args()
    run = describe_run("case.growth --waiting" if options.waiting else "case.growth", quick=False)

    costs = measure_growth((_FEW_WAITING, _MANY_WAITING), Review.read, _submit_singly)
    rows = [_describe(f"to its submission, among {_MANY_WAITING} that wait", costs, _FEW_WAITING)]
    if not options.waiting:
        sizes = [place - _MEASURED // 2 for place in (_EARLY, _LATE)]
        costs = measure_growth(sizes, _release, _release)
        rows.append(_describe(f"to its copies, among {_LATE} that are shared", costs, _EARLY))
    print(run, table(rows), sep="\n\n")
    write_figures("one_more_note", run, table(rows))
    return 0


if __name__ == "__main__":
    sys.exit(main())
