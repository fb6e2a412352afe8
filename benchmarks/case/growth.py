"""Measures what one more short document costs in a small and in a large case.

python -m benchmarks.case.growth
"""

import sys
import time
from collections.abc import Sequence
from itertools import product
from random import Random

from benchmarks.case.measure import _count_served, _serve, wait_until_idle
from benchmarks.case.papers import Family, Paper
from benchmarks.case.review import Review
from benchmarks.page import PROJECT, describe_machine, name_commit
from benchmarks.speed.material import SEED
from benchmarks.speed.report import format_cells
from benchmarks.uk_cases.numbers import nhs, written

_EARLY, _LATE, _MEASURED, _LOT = 20, 240, 20, 5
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
_TEXT = """\
## A case that grows

Measured by `python -m benchmarks.case.growth` on commit {commit}: {machine}.

Two installations without the name model take the same {measured} one-page notes, five at a time
and in turns. Each names a new professional and has two new numbers. It is uploaded, read, decided,
approved, built and proved for a reviewer and a parent. What the installations use when idle is
taken off.

{table}
"""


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


def _release(review: Review, papers: Sequence[Paper]) -> None:
    review.release(review.submit(papers), _READERS)
    wait_until_idle()


def measure_growth() -> list[float]:
    """CPU seconds for each document around the early place in a case, and around the late one."""
    family, before = Family(), [one - _MEASURED // 2 for one in (_EARLY, _LATE)]
    notes = write_notes(family, before[1] + _MEASURED)
    with _serve(PROJECT) as small, _serve(PROJECT) as large:
        reviews = [Review.open(one, family.register) for one in (small, large)]
        for review, count in zip(reviews, before, strict=True):
            _release(review, notes[:count])
        began = _count_served()
        time.sleep(_IDLE_SECONDS)
        idle, costs = (_count_served() - began) / _IDLE_SECONDS, [0.0, 0.0]
        for first in range(before[1], len(notes), _LOT):
            for at, review in enumerate(reviews):
                began, since = _count_served(), time.monotonic()
                _release(review, notes[first : first + _LOT])
                costs[at] += _count_served() - began - idle * (time.monotonic() - since)
    return [one / _MEASURED for one in costs]


def main() -> int:
    """Measures, and writes the section."""
    commit, (early, late) = name_commit(), measure_growth()
    rows = [
        (f"around the {place}th", f"{cost:.2f}", f"{cost / early:.2f}")
        for place, cost in ((_EARLY, early), (_LATE, late))
    ]
    table = format_cells([("document", "CPU seconds", "ratio"), *rows])
    machine = describe_machine()
    print(_TEXT.format(table=table, commit=commit, machine=machine, measured=_MEASURED))
    return 0


if __name__ == "__main__":
    sys.exit(main())
