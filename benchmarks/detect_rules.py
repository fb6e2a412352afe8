"""Measures what each name rule adds on the made-up UK case files, never on the held-out set.

    python -m benchmarks.detect_rules [SET ...] [--count N] [--seed S] [--confirm RULE ...]

One pass looks at all proposals before overlaps are resolved, and counts for each rule the marks
that only it finds and the must-keep phrases that only it takes. That is an estimate: rules build on
each other, and the model may find what a rule leaves. So a rule that finds nothing alone, and each
one of ``--confirm``, is then left out of the documents in which it proposed something.
"""

import argparse
import sys
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from unittest.mock import patch

from benchmarks.detect_uk import HALVES, cases_of, right, taken_out
from benchmarks.uk_cases.gold import Case, Document, Group, Mark
from benchmarks.uk_cases.stock import more_stocks
from services.redaction.detectors.base import unresolved
from services.redaction.detectors.entities import proper
from services.redaction.domain.detection.overlap import DROP_BELOW, resolve
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Span, stamped
from services.redaction.engine.detection.verifier_matches import with_disputed

SETS = (*(name for name in HALVES if name != "sealed"), "written", *more_stocks())


@dataclass(frozen=True, slots=True)
class Reading:
    """A document, its proposals before overlaps are resolved, and which marks came out right."""

    document: Document
    register: Register
    proposals: list[Span]
    outcome: list[bool]


@dataclass(slots=True)
class Worth:
    """What one rule did in the pass."""

    readings: list[Reading] = field(default_factory=list)  # in which it proposed something
    finds: int = 0
    takes: int = 0


@contextmanager
def watched(without: Collection[str] = ()) -> Iterator[set[str]]:
    """Gives the name rules that propose something meanwhile; drops the spans of ``without``."""
    seen: set[str] = set()

    def filtered(rule: str, spans: Iterable[Span]) -> list[Span]:
        made = stamped(rule, spans)
        seen.update(span.rule for span in made)
        return [span for span in made if span.rule not in without]

    with patch.object(proper, "stamped", filtered):
        yield seen


def read(document: Document, register: Register) -> Reading:
    """Detects once, as the service does."""
    proposals = unresolved(document.text, register)
    spans = with_disputed(lambda text, _: resolve(proposals, text))(document.text, register)
    mask = taken_out(document.text, spans, register, DROP_BELOW)
    firm = [span for span in proposals if span.confidence >= DROP_BELOW]
    return Reading(document, register, firm, [right(document, m, mask) for m in document.marks])


def alone(reading: Reading, mark: Mark) -> set[str]:
    """The rules without which a letter of the mark is uncovered; of a must-keep phrase, all are."""
    over = [s for s in reading.proposals if s.start < mark.end and s.end > mark.start]
    letters = [at for at in range(mark.start, mark.end) if reading.document.text[at].isalnum()]
    covers = [{s.rule for s in over if s.start <= at < s.end} for at in letters]
    if mark.group is Group.KEEP:
        covers = [set().union(*covers)]
    return {rule for rules in covers if len(rules) == 1 for rule in rules}


def survey(cases: Iterable[Case]) -> dict[str, Worth]:
    """Every name rule with what it did, from one pass."""
    worth: dict[str, Worth] = defaultdict(Worth)
    for case in cases:
        for document in case.documents:
            with watched() as seen:
                reading = read(document, case.register)
            for rule in seen:
                worth[rule].readings.append(reading)
            for mark, good in zip(document.marks, reading.outcome, strict=True):
                keep = mark.group is Group.KEEP
                for rule in alone(reading, mark) if good != keep else ():
                    worth[rule].takes += keep
                    worth[rule].finds += not keep
    return {rule: worth[rule] for rule in proper.RULES}


def left_out(rules: Collection[str], readings: Iterable[Reading]) -> tuple[int, int]:
    """How many marks are no longer found without the rules, and how many more phrases are kept."""
    changed: Counter[tuple[bool, bool]] = Counter()
    with watched(rules):
        for before in readings:
            after = read(before.document, before.register)
            for mark, *was in zip(
                before.document.marks, before.outcome, after.outcome, strict=True
            ):
                if was[0] != was[1]:
                    changed[mark.group is Group.KEEP, was[0]] += 1
    return changed[False, True], changed[True, False] - changed[True, True]


def main() -> int:
    """Prints a row for each name rule."""
    parser = argparse.ArgumentParser(description="What each name rule adds.")
    parser.add_argument("sets", nargs="*", metavar="SET", help=f"of {', '.join(SETS)}; default all")
    parser.add_argument("--count", type=int, default=10, help="cases of each set")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--confirm", nargs="+", default=[], choices=proper.RULES, metavar="RULE")
    options = parser.parse_args()
    if not set(options.sets) <= set(SETS):
        parser.error(f"rules are measured on these sets alone: {', '.join(SETS)}")
    sets = options.sets or SETS
    rules = survey(case for name in sets for case in cases_of(name, options.count, options.seed))
    print(f"{'rule':24} documents  only it finds  only it takes  left out: lost, kept")
    for rule, worth in sorted(rules.items(), key=lambda row: -row[1].finds):
        row = f"{rule:24} {len(worth.readings):9} {worth.finds:14} {worth.takes:14}"
        if not worth.finds or rule in options.confirm:
            row += "{:16}, {:4}".format(*left_out({rule}, worth.readings))
        print(row, flush=True)
    return 0


if __name__ == "__main__":
    sys.exit(main())
